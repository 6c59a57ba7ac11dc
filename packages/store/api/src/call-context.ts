import type { Clock, Millis, Steps } from "@holdfast/base";
import type { ReadCall, ReadPoint, ReplicaApi, ReplicaCall } from "@holdfast/replica";
import { Admission, type Caller } from "./admission/admission.ts";
import type { AdmissionLimits } from "./admission/admission-limits.ts";
import type { KeyspaceShare } from "./admission/keyspace-share.ts";
import {
  ResponseMemoryLimiter,
  type ResponseReceiver,
} from "./admission/response-memory-limiter.ts";
import { RequestForwarder } from "./forwarding/request-forwarder.ts";
import { RevisionFloor } from "./forwarding/revision-floor.ts";
import type { Identity } from "./identity.ts";

/** What the caller of a service specifies for a call. */
export interface CallContext {
  /** How long the caller waits, in ms; `Infinity` for the limit of the server. */
  readonly timeoutMs: number;
  /** Fail instead of waiting if no leader is known (etcd's `hasleader`). */
  readonly requireLeader: boolean;
  /** The client. Requests of the node itself have none, and need no admission. */
  readonly caller?: (Caller & ResponseReceiver) | undefined;
  /** The client's user while authentication is on. */
  readonly identity?: Identity | undefined;
}

export interface ReadContext extends CallContext {
  /**
   * Read the applied state of this member, which may be old, without a read index from the leader.
   */
  readonly serializable: boolean;
}

/** etcd's limit for a request, without its two election timeouts, in ms. */
const REQUEST_MS = 5_000;

/** The longest time for a request, in ms: 7 s with the default timings. */
export function requestLimitMs(electionTimeoutMs: number): number {
  return REQUEST_MS + 2 * electionTimeoutMs;
}

/**
 * Sets the deadlines of the services' calls to the replica, and holds the limits that they share.
 */
export class ReplicaCalls {
  readonly admission: Admission;
  readonly answers: ResponseMemoryLimiter;
  /** Streamed responses may take minutes, so they must not use the reservations of the others. */
  readonly streamedResponses: ResponseMemoryLimiter;
  readonly floor: RevisionFloor;
  readonly forwarder: RequestForwarder = new RequestForwarder();
  readonly clock: Clock;
  readonly #replica: ReplicaApi;
  readonly #limitMs: number;

  constructor(deps: {
    readonly clock: Clock;
    readonly replica: ReplicaApi;
    /** Default: the replica has its node to itself, and no rate limit. */
    readonly share?: KeyspaceShare;
    /** @default ADMISSION_LIMITS */
    readonly limits?: AdmissionLimits;
    /** Default for both: memory that no other keyspace shares. */
    readonly answers?: ResponseMemoryLimiter;
    readonly streamedResponses?: ResponseMemoryLimiter;
  }) {
    const { clock, replica, limits } = deps;
    this.clock = clock;
    this.floor = new RevisionFloor(replica, clock);
    this.#replica = replica;
    this.#limitMs = requestLimitMs(replica.status().electionTimeoutMs);
    this.admission = new Admission({ clock, status: () => replica.status() }, limits, deps.share);
    this.answers = deps.answers ?? new ResponseMemoryLimiter(clock);
    this.streamedResponses = deps.streamedResponses ?? new ResponseMemoryLimiter(clock);
  }

  call(context: CallContext): ReplicaCall {
    return {
      deadline: this.deadline(context.timeoutMs),
      requireLeader: context.requireLeader,
      signal: context.caller?.interrupt,
      user: context.identity?.name,
      progress: context.caller,
    };
  }

  get electionTimeoutMs(): number {
    return this.#replica.status().electionTimeoutMs;
  }

  /** Returns the options of a read, for the replica. See {@link ReadCall.request}. */
  read(context: CallContext, linearizable: boolean, request: ReadCall["request"]): ReadCall {
    return {
      deadline: this.deadline(context.timeoutMs),
      requireLeader: context.requireLeader,
      signal: context.caller?.interrupt,
      user: context.identity?.name,
      progress: context.caller,
      linearizable,
      request,
    };
  }

  /** Reads keys for a client. Even a serializable read sees all that this node has shown. */
  readKeys<Result>(compute: (point: ReadPoint) => Steps<Result>, call: ReadCall): Promise<Result> {
    if (call.linearizable || this.floor.isApplied) return this.#replica.read(compute, call);
    return this.floor.untilApplied(call.deadline).then(() => this.#replica.read(compute, call));
  }

  /** Rejects if the user of a call lacks a permission for a request. */
  async checkPermission(request: ReadCall["request"], call: ReplicaCall): Promise<void> {
    if (this.#replica.auth?.isEnabled !== true) return;
    await this.#replica.read(noSteps, { ...call, linearizable: false, request });
  }

  /** A call without the server's limit: only the caller's timeout ends it. */
  withoutLimit(context: CallContext): ReplicaCall {
    const deadline = this.clock.now() + context.timeoutMs;
    return { deadline, requireLeader: context.requireLeader };
  }

  deadline(timeoutMs: number): Millis {
    return this.clock.now() + Math.min(timeoutMs, this.#limitMs);
  }
}

/** A read of no rows. It succeeds if the node can serve reads. */
export function* noSteps(): Steps<void> {}
