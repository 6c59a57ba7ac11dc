import { unescape as decodePercents } from "node:querystring";
import type { ServedMethod, ServedMethods, SharedLimits } from "@holdfast/grpc-http2";
import { createSharedLimits, RECEIVE_BYTES_MAX } from "../client-port/shared-limits.ts";
import type { GatewayCodec } from "./gateway-codec.ts";

/** The HTTP paths of each method, below `/v3`. A method that is not listed has no JSON form. */
const GATEWAY_PATHS: Readonly<Record<string, readonly string[]>> = {
  "/etcdserverpb.KV/Range": ["/kv/range"],
  "/etcdserverpb.KV/Put": ["/kv/put"],
  "/etcdserverpb.KV/DeleteRange": ["/kv/deleterange"],
  "/etcdserverpb.KV/Txn": ["/kv/txn"],
  "/etcdserverpb.KV/Compact": ["/kv/compaction"],
  "/etcdserverpb.Watch/Watch": ["/watch"],
  "/etcdserverpb.Lease/LeaseGrant": ["/lease/grant"],
  "/etcdserverpb.Lease/LeaseRevoke": ["/lease/revoke", "/kv/lease/revoke"],
  "/etcdserverpb.Lease/LeaseKeepAlive": ["/lease/keepalive"],
  "/etcdserverpb.Lease/LeaseTimeToLive": ["/lease/timetolive", "/kv/lease/timetolive"],
  "/etcdserverpb.Lease/LeaseLeases": ["/lease/leases", "/kv/lease/leases"],
  "/etcdserverpb.Cluster/MemberAdd": ["/cluster/member/add"],
  "/etcdserverpb.Cluster/MemberRemove": ["/cluster/member/remove"],
  "/etcdserverpb.Cluster/MemberUpdate": ["/cluster/member/update"],
  "/etcdserverpb.Cluster/MemberList": ["/cluster/member/list"],
  "/etcdserverpb.Cluster/MemberPromote": ["/cluster/member/promote"],
  "/etcdserverpb.Maintenance/Alarm": ["/maintenance/alarm"],
  "/etcdserverpb.Maintenance/Status": ["/maintenance/status"],
  "/etcdserverpb.Maintenance/Defragment": ["/maintenance/defragment"],
  "/etcdserverpb.Maintenance/Hash": ["/maintenance/hash"],
  "/etcdserverpb.Maintenance/HashKV": ["/maintenance/hashkv"],
  "/etcdserverpb.Maintenance/Snapshot": ["/maintenance/snapshot"],
  "/etcdserverpb.Maintenance/MoveLeader": ["/maintenance/transfer-leadership"],
  "/etcdserverpb.Maintenance/Downgrade": ["/maintenance/downgrade"],
  "/etcdserverpb.Auth/AuthEnable": ["/auth/enable"],
  "/etcdserverpb.Auth/AuthDisable": ["/auth/disable"],
  "/etcdserverpb.Auth/AuthStatus": ["/auth/status"],
  "/etcdserverpb.Auth/Authenticate": ["/auth/authenticate"],
  "/etcdserverpb.Auth/UserAdd": ["/auth/user/add"],
  "/etcdserverpb.Auth/UserGet": ["/auth/user/get"],
  "/etcdserverpb.Auth/UserList": ["/auth/user/list"],
  "/etcdserverpb.Auth/UserDelete": ["/auth/user/delete"],
  "/etcdserverpb.Auth/UserChangePassword": ["/auth/user/changepw"],
  "/etcdserverpb.Auth/UserGrantRole": ["/auth/user/grant"],
  "/etcdserverpb.Auth/UserRevokeRole": ["/auth/user/revoke"],
  "/etcdserverpb.Auth/RoleAdd": ["/auth/role/add"],
  "/etcdserverpb.Auth/RoleGet": ["/auth/role/get"],
  "/etcdserverpb.Auth/RoleList": ["/auth/role/list"],
  "/etcdserverpb.Auth/RoleDelete": ["/auth/role/delete"],
  "/etcdserverpb.Auth/RoleGrantPermission": ["/auth/role/grant"],
  "/etcdserverpb.Auth/RoleRevokePermission": ["/auth/role/revoke"],
  "/v3lockpb.Lock/Lock": ["/lock/lock"],
  "/v3lockpb.Lock/Unlock": ["/lock/unlock"],
  "/v3electionpb.Election/Campaign": ["/election/campaign"],
  "/v3electionpb.Election/Proclaim": ["/election/proclaim"],
  "/v3electionpb.Election/Leader": ["/election/leader"],
  "/v3electionpb.Election/Observe": ["/election/observe"],
  "/v3electionpb.Election/Resign": ["/election/resign"],
  "/holdfast.v1.Admin/MeasurePrefixes": ["/holdfast/prefixes"],
  "/holdfast.v1.KV/Txn": ["/holdfast/txn"],
  "/holdfast.v1.Queue/Add": ["/holdfast/queue/add"],
  "/holdfast.v1.Queue/Take": ["/holdfast/queue/take"],
  "/holdfast.v1.Queue/Finish": ["/holdfast/queue/finish"],
  "/holdfast.v1.Queue/Fail": ["/holdfast/queue/fail"],
  "/holdfast.v1.Queue/ListQueues": ["/holdfast/queue/list"],
  "/holdfast.v1.Queue/ListDeadJobs": ["/holdfast/queue/dead/list"],
  "/holdfast.v1.Queue/RetryDeadJobs": ["/holdfast/queue/dead/retry"],
  "/holdfast.v1.Queue/DeleteDeadJobs": ["/holdfast/queue/dead/delete"],
  "/holdfast.v1.Queue/Pause": ["/holdfast/queue/pause"],
  "/holdfast.v1.Queue/Resume": ["/holdfast/queue/resume"],
};

const METHOD_PATHS: ReadonlyMap<string, string> = new Map(
  Object.entries(GATEWAY_PATHS).flatMap(([path, urls]) => urls.map((url) => [url, path])),
);

/** A proxy may send the host too. etcd clients 3.2 and 3.3 use `/v3alpha` and `/v3beta`. */
const GATEWAY_URL = /^(?i:https?:\/\/[^/]*)?\/v3(?:alpha|beta)?(\/[^?]*)/;

export function isOfGateway(url = ""): boolean {
  return GATEWAY_URL.test(url);
}

/** Returns the full gRPC path of the method at a URL. */
export function methodPathOf(url = ""): string | undefined {
  return METHOD_PATHS.get(decodePercents(GATEWAY_URL.exec(url)?.[1] ?? ""));
}

/** The methods of the JSON gateway, over HTTP and WebSockets. */
export class GatewayMethods {
  readonly codecOf: GatewayCodec;
  readonly shared: SharedLimits;
  /** The size limit of the JSON text of a request, in bytes. */
  readonly requestBytesMax: number;
  readonly #methods: ServedMethods;

  constructor(
    methods: ServedMethods,
    codecOf: GatewayCodec,
    shared: SharedLimits = createSharedLimits(),
    requestBytesMax: number = RECEIVE_BYTES_MAX,
  ) {
    this.requestBytesMax = requestBytesMax;
    this.shared = shared;
    this.#methods = methods;
    this.codecOf = codecOf;
  }

  /** Finds a method by its full gRPC path, such as `/etcdserverpb.KV/Range`. */
  get(path: string): ServedMethod | undefined {
    return this.#methods.get(path);
  }
}
