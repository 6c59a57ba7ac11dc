import { type Metadata, type sendUnaryData, status, type UntypedHandleCall } from "@grpc/grpc-js";
import type { Identity, RequestAudit, WatchRejection } from "@holdfast/api";
import { type Logger, toByteString } from "@holdfast/base";
import { escapeControls, readableText } from "@holdfast/base/node";
import type { AuditConfig } from "@holdfast/config";
import {
  type AuthorizedCall,
  type CallStatus,
  excerpt,
  fullStatus,
  type HandlerWrapper,
} from "@holdfast/grpc-http2";
import { statusOfError, statusOfResult, unexpectedStatus } from "@holdfast/protocol";
import type { Operation } from "@holdfast/protocol/commands";
import { type Access, accessOf, type KeyRange, KeySet, type Read } from "@holdfast/state-machine";
import { AuditFile } from "./audit-file.ts";
import { tokenOf } from "./authenticator.ts";
import { requestedKeys } from "./requested-keys.ts";

/**
 * Methods that neither show nor change keys, users, members or settings. The log has them only if
 * they are rejected.
 */
const QUIET: ReadonlySet<string> = new Set([
  "/etcdserverpb.Lease/LeaseGrant",
  "/etcdserverpb.Cluster/MemberList",
  "/etcdserverpb.Maintenance/Status",
  "/etcdserverpb.Auth/AuthStatus",
  "/holdfast.v1.Admin/ListMembers",
  "/holdfast.v1.Admin/ExplainHealing",
  "/holdfast.v1.Admin/DescribeNode",
  "/holdfast.v1.Admin/DescribeLoad",
  "/holdfast.v1.Keyspaces/ListKeyspaces",
  "/holdfast.v1.Keyspaces/DescribeKeyspace",
  "/grpc.health.v1.Health/Check",
  "/grpc.health.v1.Health/Watch",
  "/grpc.health.v1.Health/List",
]);
/** The same for operations of the SDK. */
const QUIET_OPERATIONS: ReadonlySet<string> = new Set([
  "session-open",
  "lease-grant",
  "lease-renew",
]);
const QUEUE_READS = { queues: "queue-status", dead: "queue-dead", claims: "job-take" } as const;
const REJECTED: ReadonlySet<status> = new Set([
  status.INVALID_ARGUMENT,
  status.PERMISSION_DENIED,
  status.UNAUTHENTICATED,
]);

/**
 * The fields of requests that the log shows if the method touches no keys. Values and passwords are
 * not among them.
 */
const SHOWN_FIELDS: ReadonlySet<string> = new Set(
  (
    "name user role roles perm permission permType type key range_end rangeEnd range action change " +
    "ID id memberID targetID target_id peerURLs isLearner alarm revision " +
    "add remove promote update healing peer_address client_address learner paused force " +
    "replicas settings quota_bytes leader_zone requests_per_second users names undo"
  ).split(" "),
);

/**
 * A longer line has only the beginning of its longest keys and names. Otherwise a client could fill
 * the disk with long keys, and displace other lines.
 */
const LINE_CHARACTERS_MAX = 64 * 1024;
/**
 * The limits for each key and name of such a line. The next one applies if the line is still too
 * long.
 */
const TEXT_CHARACTERS_MAX: readonly number[] = [4_096, 1_024, 256, 64];

const LOG_IN = "/etcdserverpb.Auth/Authenticate";
/** Its stream is one request in parts. */
const RESTORE = "/holdfast.v1.Keyspaces/RestoreKeyspace";
const EVERYTHING: KeyRange = { from: "", to: undefined };

type Call = AuthorizedCall & {
  readonly request?: object | undefined;
  /** Whether a node has made the call, and not a client. */
  readonly isInternal?: boolean | undefined;
  on(event: "error", listener: (failure: Partial<CallStatus>) => void): unknown;
  on(event: "finish" | "cancelled", listener: () => void): unknown;
  write(...message: unknown[]): boolean;
};

/** What a line says about a request, besides the client. */
interface Entry {
  readonly method: string;
  readonly access?: Access | undefined;
  /** The request of a method that touches no keys. */
  readonly request?: object | undefined;
  /** Why the request failed. */
  readonly failure: CallStatus | undefined;
}

/**
 * Writes one line of JSON for each request, with the user, the keys and the result
 * (docs/guides/security.md#audit-log).
 */
export class AuditLog {
  readonly #node: string;
  readonly #file: AuditFile;
  readonly #included: readonly KeyRange[];
  readonly #excluded: KeySet;

  constructor({ file, include = ["*"], exclude = [] }: AuditConfig, node: string, logger: Logger) {
    this.#node = node;
    this.#file = new AuditFile(file, logger, (lost) => this.#line({ lost }));
    this.#included = include.map(rangeOfPattern);
    this.#excluded = new KeySet(exclude.map(rangeOfPattern));
  }

  /** The number of lines that are missing, because the disk was full or too slow. */
  get lostLines(): number {
    return this.#file.lost;
  }

  /** Whether the last write to the file has failed. */
  get isFailing(): boolean {
    return this.#file.isFailing;
  }

  open(): Promise<void> {
    return this.#file.open();
  }

  close(): Promise<void> {
    return this.#file.close();
  }

  /**
   * Returns a handler that also writes the calls to the log. For streams of requests, it writes
   * only rejections.
   */
  readonly wrap: HandlerWrapper = ({ path, requestStream, responseStream }, handler) => {
    const serve = handler as unknown as (call: Call, callback?: sendUnaryData<object>) => void;
    const isQuiet = (requestStream && path !== RESTORE) || QUIET.has(path);
    const ended = (call: Call, failed: Partial<CallStatus> | null): void => {
      const failure = failed === null ? undefined : fullStatus(failed);
      if (call.isInternal || (isQuiet && !isRejection(failure))) return;
      const access = requestedKeys(path, call.request);
      const request = access === undefined ? call.request : undefined;
      this.#write(call, { method: path.slice(1), access, request, failure });
    };
    const audited = responseStream
      ? (call: Call) => {
          const note = (failure: Partial<CallStatus> | null): void => ended(call, failure);
          // A later request of a stream may be rejected after responses to earlier ones.
          if (requestStream) call.on("error", note);
          else onOutcome(call, note);
          if (path === RESTORE) onEnd(call, note);
          serve(call);
        }
      : (call: Call, callback: sendUnaryData<object>) =>
          serve(call, (failure, response) => {
            callback(failure, response);
            ended(call, failure as Partial<CallStatus> | null);
          });
    return audited as unknown as UntypedHandleCall;
  };

  /** Returns the log for the requests of a session stream. */
  session(call: AuthorizedCall): RequestAudit {
    return (requests, results, failed) => {
      const failure =
        failed === undefined ? undefined : (statusOfError(failed) ?? unexpectedStatus(failed));
      for (const [at, request] of requests.entries()) {
        const result = results[at];
        this.#operation(call, request, failure ?? (result && statusOfResult(result)));
      }
    };
  }

  #operation(
    call: AuthorizedCall,
    operation: Operation | Read,
    failure: CallStatus | undefined,
  ): void {
    const kind = nameOf(operation);
    if (QUIET_OPERATIONS.has(kind) && !isRejection(failure)) return;
    const access = accessOf(operation);
    const request = access.isRootOnly ? operation : undefined;
    this.#write(call, { method: `holdfast.v1.Session/${kind}`, access, request, failure });
  }

  /** Writes that a client has created a watch, or why it could not. */
  watch(
    call: AuthorizedCall,
    keys: { readonly key: Uint8Array; readonly rangeEnd: Uint8Array },
    rejection: WatchRejection | undefined,
  ): void {
    const failure = rejection && statusOfWatch(rejection);
    this.#write(call, { method: "etcdserverpb.Watch/Watch", access: accessOf(keys), failure });
  }

  #write(
    {
      identity: known,
      connection,
      metadata,
      keyspace,
    }: AuthorizedCall & { readonly keyspace?: string },
    { method, access, request, failure }: Entry,
  ): void {
    if (access !== undefined && !this.#isWanted(access)) return;
    const identity = known as Identity | undefined;
    const isLogin = `/${method}` === LOG_IN;
    const line = this.#line({
      keyspace,
      user: isLogin
        ? excerpt((request as { readonly name: string }).name)
        : identity && (readableText(identity.name) || undefined),
      authenticated: isLogin ? "password" : identity && authenticationOf(metadata),
      certificate: connection.certificateName,
      address: connection.peer,
      method,
      reads: access && listed(access.reads.map(describeRange)),
      writes: access && listed(access.writes.map(describeRange)),
      leases: access && listed([...access.readLeases, ...access.writtenLeases].map(String)),
      request: isLogin || request === undefined ? undefined : shown(request),
      status: status[failure?.code ?? status.OK],
      reason: failure?.details,
    });
    this.#file.add(line);
  }

  #line(fields: object): string {
    const all = { time: new Date().toISOString(), node: this.#node, ...fields };
    let line = jsonOf(all);
    for (const charactersMax of TEXT_CHARACTERS_MAX) {
      if (line.length <= LINE_CHARACTERS_MAX) break;
      line = jsonOf(all, (_, value) =>
        typeof value === "string" && value.length > charactersMax
          ? `${value.slice(0, charactersMax)}…`
          : value,
      );
    }
    return `${line}\n`;
  }

  #isWanted({ reads, writes }: Access): boolean {
    const isWanted = (range: KeyRange): boolean =>
      this.#included.some((included) => overlaps(included, range)) && !this.#excluded.covers(range);
    return reads.length + writes.length === 0 || reads.some(isWanted) || writes.some(isWanted);
  }
}

function isRejection(failure: CallStatus | undefined): boolean {
  return failure !== undefined && REJECTED.has(failure.code);
}

/**
 * Calls `ended` once: with the failure of a stream, or with `null` when its first response is
 * written.
 */
function onOutcome(call: Call, ended: (failure: Partial<CallStatus> | null) => void): void {
  let hasEnded = false;
  const once = (failure: Partial<CallStatus> | null): void => {
    if (!hasEnded) ended(failure);
    hasEnded = true;
  };
  call.on("error", once);
  const { write } = call;
  call.write = (...message) => {
    call.write = write;
    once(null);
    return write.apply(call, message);
  };
}

function statusOfWatch(rejected: WatchRejection): CallStatus {
  switch (rejected.kind) {
    case "not-permitted":
      return statusOfError(rejected.rejection) ?? unexpectedStatus(rejected.rejection);
    case "full":
      return { code: status.RESOURCE_EXHAUSTED, details: rejected.reason };
    case "rejected":
      return { code: status.INVALID_ARGUMENT, details: rejected.reason };
  }
}

function authenticationOf(metadata: Metadata): string {
  return tokenOf(metadata) === undefined ? "certificate" : "token";
}

/** A pattern is a key, or a prefix followed by `*`. */
/** The name of an SDK operation. A queue operation is named after its action. */
function nameOf(operation: Operation | Read): string {
  if (!("kind" in operation) || operation.kind === "keys") return "range";
  if (operation.kind === "job-claim") return `job-${operation.action}`;
  if (operation.kind === "queue") return `queue-${operation.change.action}`;
  return operation.kind === "queue-query" ? QUEUE_READS[operation.of] : operation.kind;
}

function rangeOfPattern(pattern: string): KeyRange {
  if (pattern === "*") return EVERYTHING;
  const bytes = toByteString(Buffer.from(pattern));
  if (!bytes.endsWith("*")) return { from: bytes, to: `${bytes}\0` };
  const from = bytes.slice(0, -1);
  // UTF-8 has no byte 0xff, so the last byte can always be raised.
  return {
    from,
    to: from.slice(0, -1) + String.fromCharCode(from.charCodeAt(from.length - 1) + 1),
  };
}

function overlaps(a: KeyRange, b: KeyRange): boolean {
  return (b.to === undefined || a.from < b.to) && (a.to === undefined || b.from < a.to);
}

function describeRange({ from, to }: KeyRange): string | object {
  if (to === `${from}\0`) return readableText(from);
  return { from: readableText(from), to: to === undefined ? undefined : readableText(to) };
}

function listed<Item>(items: readonly Item[]): readonly Item[] | undefined {
  return items.length === 0 ? undefined : items;
}

/** Returns the fields of a request that the log shows; `undefined` if they are all empty. */
function shown(request: object): object | undefined {
  const fields = Object.entries(request).flatMap(([name, value]) => {
    const text = SHOWN_FIELDS.has(name) ? shownValue(value) : undefined;
    return text === undefined ? [] : [[name, text]];
  });
  return fields.length === 0 ? undefined : Object.fromEntries(fields);
}

function shownValue(value: unknown): unknown {
  if (value instanceof Uint8Array) return readableText(toByteString(value)) || undefined;
  if (Array.isArray(value)) return listed(value.map(String));
  if (typeof value === "object" && value !== null) return shown(value);
  return value === null || value === "" || value === false ? undefined : value;
}

/** Calls `note` when a stream ends without an error of its handler. */
function onEnd(call: Call, note: (failure: Partial<CallStatus> | null) => void): void {
  call.on("finish", () => note(null));
  call.on("cancelled", () => note({ code: status.CANCELLED }));
}

function jsonOf(fields: object, replacer?: (name: string, value: unknown) => unknown): string {
  return escapeControls(JSON.stringify(fields, replacer));
}
