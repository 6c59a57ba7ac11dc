import { Metadata, type ServiceError } from "@grpc/grpc-js";
import { endLater } from "@holdfast/protocol";
import { type KeySelector, toKeyRange } from "../core/keys/key-selector.ts";
import { type EndpointCall, requestErrorOf } from "./etcd-endpoint.ts";
import { loadEtcdProtocol } from "./etcd-protocol.ts";
import { NodeAccess } from "./node-access.ts";

export type PermissionType = "read" | "write" | "readwrite";

/** Grants read or write access to the keys from `key` to `rangeEnd`, exclusive. */
export interface RolePermission {
  readonly type: PermissionType;
  readonly key: Uint8Array;
  /** Empty: only `key`. One zero byte: all keys from `key` on. */
  readonly rangeEnd: Uint8Array;
}

/** The fields of all requests for users and roles. */
interface Request {
  readonly name?: string;
  readonly user?: string;
  readonly role?: string;
  readonly password?: string;
  readonly options?: { readonly no_password: boolean };
  readonly perm?: WirePermission;
  readonly key?: Uint8Array;
  readonly range_end?: Uint8Array;
}

interface WirePermission {
  readonly permType: "READ" | "WRITE" | "READWRITE";
  readonly key: Uint8Array;
  readonly range_end: Uint8Array;
}

interface Response {
  readonly enabled: boolean;
  readonly authRevision: string;
  readonly users: readonly string[];
  readonly roles: readonly string[];
  readonly perm: readonly WirePermission[];
}

type Method = (
  request: Request,
  metadata: Metadata,
  options: { readonly deadline: number },
  settle: (error: ServiceError | null, response?: Response) => void,
) => void;

/** A generated client. All of its methods have the same form. */
interface Client {
  readonly [method: string]: Method;
  close(): void;
}

/**
 * Manages users and roles through one node. Calls reject with a RequestError that has the node's
 * rejection.
 */
export class AuthEndpoint {
  readonly address: string;
  readonly #user: string | undefined;
  readonly #client: Client;

  constructor(address: string, access: NodeAccess = new NodeAccess()) {
    this.#user = access.logIn.user;
    this.address = address;
    const { Auth } = loadEtcdProtocol().etcdserverpb;
    this.#client = new Auth(...access.to(address)) as unknown as Client;
  }

  /** Turns authentication on. The `root` user must have the `root` role. */
  async enable(call: EndpointCall): Promise<void> {
    await this.#ask("AuthEnable", {}, call);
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
      await (hasRoot
        ? this.changePassword("root", password, call)
        : this.addUser("root", password, call));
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
    await this.#ask("AuthDisable", {}, call, metadata);
  }

  async status(
    call: EndpointCall,
  ): Promise<{ readonly enabled: boolean; readonly authRevision: number }> {
    const { enabled, authRevision } = await this.#ask("AuthStatus", {}, call);
    return { enabled, authRevision: Number(authRevision) };
  }

  /** Without a password, the user can only use a certificate. */
  async addUser(name: string, password: string | undefined, call: EndpointCall): Promise<void> {
    const secret = password === undefined ? { options: { no_password: true } } : { password };
    await this.#ask("UserAdd", { name, ...secret }, call);
  }

  async deleteUser(name: string, call: EndpointCall): Promise<void> {
    await this.#ask("UserDelete", { name }, call);
  }

  /** Also revokes the user's tokens. */
  async changePassword(name: string, password: string, call: EndpointCall): Promise<void> {
    await this.#ask("UserChangePassword", { name, password }, call);
  }

  async users(call: EndpointCall): Promise<readonly string[]> {
    return (await this.#ask("UserList", {}, call)).users;
  }

  async rolesOf(user: string, call: EndpointCall): Promise<readonly string[]> {
    return (await this.#ask("UserGet", { name: user }, call)).roles;
  }

  async grantRole(user: string, role: string, call: EndpointCall): Promise<void> {
    await this.#ask("UserGrantRole", { user, role }, call);
  }

  async revokeRole(user: string, role: string, call: EndpointCall): Promise<void> {
    await this.#ask("UserRevokeRole", { name: user, role }, call);
  }

  async addRole(name: string, call: EndpointCall): Promise<void> {
    await this.#ask("RoleAdd", { name }, call);
  }

  async deleteRole(role: string, call: EndpointCall): Promise<void> {
    await this.#ask("RoleDelete", { role }, call);
  }

  async roles(call: EndpointCall): Promise<readonly string[]> {
    return (await this.#ask("RoleList", {}, call)).roles;
  }

  async permissionsOf(role: string, call: EndpointCall): Promise<readonly RolePermission[]> {
    const { perm } = await this.#ask("RoleGet", { role }, call);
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
    const permType = type.toUpperCase() as WirePermission["permType"];
    await this.#ask(
      "RoleGrantPermission",
      { name: role, perm: { permType, key, range_end } },
      call,
    );
  }

  async revokePermission(role: string, keys: KeySelector, call: EndpointCall): Promise<void> {
    const { key, rangeEnd: range_end } = toKeyRange(keys);
    await this.#ask("RoleRevokePermission", { role, key, range_end }, call);
  }

  close(): void {
    endLater(() => this.#client.close());
  }

  [Symbol.dispose](): void {
    this.close();
  }

  #ask(
    method: string,
    request: Request,
    { timeoutMs }: EndpointCall,
    metadata: Metadata = new Metadata(),
  ): Promise<Response> {
    return new Promise((resolve, reject) => {
      this.#client[method]?.(
        request,
        metadata,
        { deadline: Date.now() + timeoutMs },
        (error, response) => {
          if (error === null && response !== undefined) resolve(response);
          else reject(requestErrorOf(this.address, error ?? undefined, this.#user));
        },
      );
    });
  }
}
