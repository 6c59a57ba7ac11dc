/** The methods of etcd that are compared, each with its service. */
export const SERVICE_OF = {
  Range: "KV",
  Put: "KV",
  DeleteRange: "KV",
  Txn: "KV",
  Compact: "KV",
  LeaseGrant: "Lease",
  LeaseKeepAlive: "Lease",
  LeaseRevoke: "Lease",
  LeaseTimeToLive: "Lease",
  LeaseLeases: "Lease",
  MemberList: "Cluster",
  MemberAdd: "Cluster",
  MemberRemove: "Cluster",
  MemberUpdate: "Cluster",
  MemberPromote: "Cluster",
  Alarm: "Maintenance",
  Status: "Maintenance",
  HashKV: "Maintenance",
  MoveLeader: "Maintenance",
  AuthDisable: "Auth",
  AuthEnable: "Auth",
  AuthStatus: "Auth",
  Authenticate: "Auth",
  RoleAdd: "Auth",
  RoleDelete: "Auth",
  RoleGet: "Auth",
  RoleGrantPermission: "Auth",
  RoleList: "Auth",
  RoleRevokePermission: "Auth",
  UserAdd: "Auth",
  UserChangePassword: "Auth",
  UserDelete: "Auth",
  UserGet: "Auth",
  UserGrantRole: "Auth",
  UserList: "Auth",
  UserRevokeRole: "Auth",
} as const;

export type WireMethod = keyof typeof SERVICE_OF;

/** A request, as `proto-loader` expects it. */
export interface WireRequest {
  readonly method: WireMethod;
  readonly request: Readonly<Record<string, unknown>>;
}

/** The result of a call. */
export interface WireResponse {
  /** The name of the gRPC status code. */
  readonly code: string;
  /** The status message; empty if the code is OK. */
  readonly details: string;
  readonly response: unknown;
}
