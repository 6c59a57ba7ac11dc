import type { Random } from "@holdfast/base";
import type { WireRequest } from "../stores/wire-method.ts";
import { pick } from "./draw-fields.ts";

const NOBODY = "nobody";

/** Requests about users and roles. There are none, and authentication is off. */
const REQUESTS: readonly WireRequest[] = [
  { method: "AuthEnable", request: {} },
  { method: "AuthDisable", request: {} },
  { method: "Authenticate", request: { name: NOBODY, password: "x" } },
  { method: "Authenticate", request: {} },
  { method: "UserList", request: {} },
  { method: "UserGet", request: { name: NOBODY } },
  { method: "UserDelete", request: { name: NOBODY } },
  { method: "UserChangePassword", request: { name: NOBODY, password: "x" } },
  { method: "UserGrantRole", request: { user: NOBODY, role: NOBODY } },
  { method: "UserRevokeRole", request: { name: NOBODY, role: NOBODY } },
  { method: "RoleList", request: {} },
  { method: "RoleGet", request: { role: NOBODY } },
  { method: "RoleDelete", request: { role: NOBODY } },
];

export function drawAuth(random: Random): WireRequest {
  return pick(random, REQUESTS);
}
