import { Metadata } from "@grpc/grpc-js";
import type { EtcdProtocol } from "@holdfast/protocol";
import { type KeySelector, toKeyRange } from "../core/calls/key-selector.ts";
import { loadProtocol } from "./client-protocol.ts";
import { type EndpointCall, requestErrorOf } from "./etcd-endpoint.ts";
import { NodeAccess } from "./node-access.ts";
import { UnaryCalls } from "./unary-calls.ts";

export type PermissionType = "read" | "write" | "readwrite";

/** Grants read or write access to the keys from `key` to `rangeEnd`, exclusive. */
export interface RolePermission {
  readonly type: PermissionType;
  readonly key: Uint8Array;
  /** Empty: only `key`. One zero byte: all keys from `key` on. */
  readonly rangeEnd: Uint8Array;
}

type AuthClient = InstanceType<EtcdProtocol["etcdserverpb"]["Auth"]>;

/**
 * Manages users and roles through one node. Calls reject with a RequestError that has the node's
 * rejection.
 */
export class AuthEndpoint {
  readonly address: string;
  readonly #auth: UnaryCalls<AuthClient>;

  constructor(address: string, access: NodeAccess = new NodeAccess()) {
    const { user } = access.logIn;
    this.address = address;
    const client = new (loadProtocol().etcdserverpb.Auth)(...access.to(address));
    this.#auth = new UnaryCalls(client, (error) => requestErrorOf(address, error, user));
  }

  /** Turns authentication on. The `root` user must have the `root` role. */
  async enable(call: EndpointCall): Promise<void> {
    await this.#auth.call("AuthEnable", {}, call);
  }

  /**
   * Gives the `root` user the `root` role, and turns authentication on. With a password, it first
   * adds that user, unless authentication is on already. Safe to retry after any failure.
   */
  async enableWithRoot(password: string | undefined, call: EndpointCall): Promise<void> {
    const { enabled } = await this.status(call);
    let hasRoot = !enabled && (await this.users(call)).includes("root");
    if (!enabled && password !== undefined) {
      // Anybody could have created this user while authentication was off.
      if (hasRoot) await this.deleteUser("root", call);
      await this.addUser("root", password, call);
      hasRoot = true;
    }
    if (hasRoot && !(await this.rolesOf("root", call)).includes("root")) {
      if (!(await this.roles(call)).includes("root")) await this.addRole("root", call);
      await this.grantRole("root", "root", call);
    }
    await this.enable(call);
  }

  /** In `default`, this needs `allowAnonymous` while a named keyspace has authentication on. */
  async disable(
    call: EndpointCall & { readonly allowAnonymous?: boolean | undefined },
  ): Promise<void> {
    const metadata = new Metadata();
    if (call.allowAnonymous) metadata.set("holdfast-allow-anonymous", "true");
    await this.#auth.call("AuthDisable", {}, call, { metadata });
  }

  async status(
    call: EndpointCall,
  ): Promise<{ readonly enabled: boolean; readonly authRevision: number }> {
    const { enabled, authRevision } = await this.#auth.call("AuthStatus", {}, call);
    return { enabled, authRevision: Number(authRevision) };
  }

  /** Without a password, the user can only use a certificate. */
  async addUser(name: string, password: string | undefined, call: EndpointCall): Promise<void> {
    const secret = password === undefined ? { options: { no_password: true } } : { password };
    await this.#auth.call("UserAdd", { name, ...secret }, call);
  }

  async deleteUser(name: string, call: EndpointCall): Promise<void> {
    await this.#auth.call("UserDelete", { name }, call);
  }

  /** Also revokes the user's tokens. */
  async changePassword(name: string, password: string, call: EndpointCall): Promise<void> {
    await this.#auth.call("UserChangePassword", { name, password }, call);
  }

  async users(call: EndpointCall): Promise<readonly string[]> {
    return (await this.#auth.call("UserList", {}, call)).users;
  }

  async rolesOf(user: string, call: EndpointCall): Promise<readonly string[]> {
    return (await this.#auth.call("UserGet", { name: user }, call)).roles;
  }

  async grantRole(user: string, role: string, call: EndpointCall): Promise<void> {
    await this.#auth.call("UserGrantRole", { user, role }, call);
  }

  async revokeRole(user: string, role: string, call: EndpointCall): Promise<void> {
    await this.#auth.call("UserRevokeRole", { name: user, role }, call);
  }

  async addRole(name: string, call: EndpointCall): Promise<void> {
    await this.#auth.call("RoleAdd", { name }, call);
  }

  async deleteRole(role: string, call: EndpointCall): Promise<void> {
    await this.#auth.call("RoleDelete", { role }, call);
  }

  async roles(call: EndpointCall): Promise<readonly string[]> {
    return (await this.#auth.call("RoleList", {}, call)).roles;
  }

  async permissionsOf(role: string, call: EndpointCall): Promise<readonly RolePermission[]> {
    const { perm } = await this.#auth.call("RoleGet", { role }, call);
    return perm.map(({ permType, key, range_end: rangeEnd }) => {
      const type = permType.toLowerCase() as PermissionType;
      return { type, key, rangeEnd };
    });
  }

  /** Replaces the type if the role already has a permission for exactly these keys. */
  async grantPermission(
    role: string,
    { type, keys }: { readonly type: PermissionType; readonly keys: KeySelector },
    call: EndpointCall,
  ): Promise<void> {
    const { key, rangeEnd: range_end } = toKeyRange(keys);
    const permType = type.toUpperCase() as Uppercase<PermissionType>;
    await this.#auth.call(
      "RoleGrantPermission",
      { name: role, perm: { permType, key, range_end } },
      call,
    );
  }

  async revokePermission(role: string, keys: KeySelector, call: EndpointCall): Promise<void> {
    const { key, rangeEnd: range_end } = toKeyRange(keys);
    await this.#auth.call("RoleRevokePermission", { role, key, range_end }, call);
  }

  close(): void {
    this.#auth.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }
}
