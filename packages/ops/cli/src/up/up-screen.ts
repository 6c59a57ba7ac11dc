import { existsSync } from "node:fs";
import { countOf } from "@holdfast/base";
import { faultTolerance } from "@holdfast/client/tolerance";
import type { ClusterConfig } from "@holdfast/config";
import { clientCaFile, clientFile } from "../certificates/client-file.ts";
import { DEFAULT_ENDPOINTS } from "../global-options.ts";
import { table } from "../output/table.ts";
import type { Terminal } from "../terminal.ts";
import { logPath, type NodeRow } from "./supervisor.ts";

const HEAD = ["NODE", "CLIENT", "PEER", "PID", "ROLE", "DATA"];

/** The client for which `up` creates a certificate. */
export const FIRST_CLIENT = "root";

/** Returns the options of `holdfast` and `etcdctl` for the client that `up` has created. */
function certificateOptions({ tls: { client } }: ClusterConfig): string {
  if (client === undefined) return "";
  const trust = ` --cacert ${clientCaFile(client)}`;
  const { certFile, keyFile } = clientFile(client, FIRST_CLIENT);
  return existsSync(certFile) ? `${trust} --cert ${certFile} --key ${keyFile}` : trust;
}

/** Formats the table of the nodes, and commands to try. */
export function upScreen(
  terminal: Terminal,
  config: ClusterConfig,
  rows: readonly NodeRow[],
): string {
  const { colours } = terminal;
  const tolerance = faultTolerance(
    config.nodes.map(({ id, zone = "", role }) => {
      return { name: id, zone, role: role === "standby" ? "learner" : role, isWorking: true };
    }),
  );
  const endpoints = rows.map(({ client }) => client).join(",");
  const certificates = certificateOptions(config);
  const isDefault = endpoints === DEFAULT_ENDPOINTS.join(",");
  const option = `${isDefault ? "" : ` --endpoints ${endpoints}`}${certificates}`;
  const leader = rows.find(({ role }) => role === "leader");
  const logs = config.nodes.map(({ data }) => logPath(data)).join(" ");
  const cells = rows.map(({ id, client, peer, pid, role, data }) => [
    id,
    client,
    peer,
    pid === undefined ? "-" : String(pid),
    role === "leader" ? colours.green(role) : role,
    data,
  ]);
  // In a clone of the repository, only npm finds the command. npx takes the options before the
  // command's first argument for its own.
  const command = terminal.env["npm_lifecycle_event"] ? "npx --no holdfast" : "holdfast";
  const scheme = config.tls.client === undefined ? "http" : "https";
  const hints = [
    ["console", `${scheme}://${rows[0]?.client}/console`],
    ["put", `${command} put greeting hello${option}`],
    ["get", `${command} get greeting${option}`],
    ["etcdctl", `etcdctl --endpoints=${endpoints}${certificates} get greeting`],
    ["status", `${command} status${option}`],
    ...(leader?.pid === undefined
      ? []
      : [["fail", `kill -9 ${leader.pid}   # ${leader.id}, the leader`]]),
    ["logs", logs],
    ["stop", "Ctrl-C"],
  ];
  return [
    "",
    colours.bold(
      `${config.cluster}: ${countOf(rows.length, "node")}, tolerates ${countOf(tolerance.nodes, "failure")}`,
    ),
    ...tolerance.warnings.map((warning) => colours.yellow(`warning: ${warning}`)),
    "",
    table(terminal, HEAD, cells),
    ...hints.map(([what = "", how = ""]) => `${colours.dim(what.padEnd(8))} ${how}`),
    "",
    "",
  ].join("\n");
}
