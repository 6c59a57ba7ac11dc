import { type ServerDuplexStream, type StatusObject, status } from "@grpc/grpc-js";
import {
  type CallContext,
  type Headers,
  identityProblem,
  type LeaseService,
  type ReplicaCalls,
} from "@holdfast/api";
import type { StreamCall } from "@holdfast/grpc-http2";
import {
  decodeLeaseId,
  encodeHeader,
  encodeLeaseKeepAlive,
  statusOfError,
  type WireKeepAliveRequest,
  type WireKeepAliveResponse,
} from "@holdfast/protocol";
import { LeaderMonitor, NoLeaderError, type ReplicaApi } from "@holdfast/replica";
import type { MethodCalls } from "../requests/rpc-metrics.ts";
import { RESPONSE_OVERHEAD_BYTES } from "./call-outbox.ts";

export type KeepAliveCall = ServerDuplexStream<WireKeepAliveRequest, WireKeepAliveResponse>;

type FinalStatus = Pick<StatusObject, "code" | "details">;

/**
 * Requests of a stream whose response is not sent or not read yet. At this number the node stops
 * reading the stream.
 */
const KEEP_ALIVES_MAX = 1024;

/** The open LeaseKeepAlive streams of a node. */
export class KeepAliveStreams {
  readonly lease: LeaseService;
  readonly headers: Headers;
  readonly #replica: ReplicaApi;
  readonly #calls: ReplicaCalls;
  readonly #leaderMonitor: LeaderMonitor;
  /** Each stream with the function that ends its registration at `#leaderMonitor`. */
  readonly #streams = new Map<KeepAliveStream, () => void>();

  constructor(replica: ReplicaApi, lease: LeaseService, headers: Headers, calls: ReplicaCalls) {
    this.#calls = calls;
    this.lease = lease;
    this.headers = headers;
    this.#replica = replica;
    this.#leaderMonitor = new LeaderMonitor(
      calls.clock,
      () => replica.status().electionTimeoutMs,
      () => calls.forwarder.isActive || replica.status().leader !== undefined,
    );
  }

  /**
   * Serves a stream. A stream that requires a leader fails immediately if this node cannot reach a
   * quorum, otherwise as soon as no leader has been known for three election timeouts. So it
   * survives an election, even one during which it is opened.
   */
  open(call: KeepAliveCall, context: CallContext, calls: MethodCalls): void {
    const { requireLeader } = context;
    // The client's timeout is for the whole stream. `LeaseService` applies the server's own timeout
    // to each renewal.
    const renewals = { ...context, timeoutMs: Number.POSITIVE_INFINITY };
    const stream = new KeepAliveStream(call, this, calls, renewals);
    if (requireLeader && this.#replica.status().lacksQuorum && !this.#calls.forwarder.isActive) {
      return stream.fail(new NoLeaderError("quorum is unreachable"));
    }
    const fail = (failure: NoLeaderError): void => stream.fail(failure);
    this.#streams.set(stream, requireLeader ? this.#leaderMonitor.watch(fail) : () => undefined);
  }

  get auth(): ReplicaApi["auth"] {
    return this.#replica.auth;
  }

  remove(stream: KeepAliveStream): void {
    this.#streams.get(stream)?.();
    this.#streams.delete(stream);
  }

  /** Ends each stream after its outstanding responses. */
  drain(): void {
    for (const stream of [...this.#streams.keys()]) stream.drain();
    this.#leaderMonitor.stop();
  }
}

/**
 * One LeaseKeepAlive stream. Responses are sent in the order of the requests. The first failed
 * renewal ends the stream.
 *
 * States: open → ending (the client has sent its last request, or the node drains) → closed, after
 * the last response.
 */
class KeepAliveStream {
  readonly #call: KeepAliveCall;
  readonly #owner: KeepAliveStreams;
  readonly #calls: MethodCalls;
  readonly #context: CallContext;
  /** Resolves when all responses so far are written. */
  #responses: Promise<void> = Promise.resolve();
  /** Requests without a response, or whose response the client has not read. */
  #pending = 0;
  /** Requests without a response. */
  #unanswered = 0;
  #final: FinalStatus | undefined;
  #closed = false;

  constructor(
    call: KeepAliveCall,
    owner: KeepAliveStreams,
    calls: MethodCalls,
    context: CallContext,
  ) {
    this.#call = call;
    this.#owner = owner;
    this.#calls = calls;
    this.#context = context;
    call.on("data", (request: WireKeepAliveRequest) => this.#renew(request));
    call.on("end", () => this.#end({ code: status.OK, details: "" }));
    call.on("cancelled", () => this.#close({ code: status.CANCELLED, details: "" }));
  }

  /**
   * Ends the stream after the outstanding responses, so that the client connects to another node.
   */
  drain(): void {
    this.#end({ code: status.UNAVAILABLE, details: "etcdserver: server stopped" });
  }

  /** Ends the stream at once. Outstanding requests get no response. */
  fail(failure: unknown): void {
    this.#close(statusOfError(failure) ?? this.#calls.unexpected(failure));
  }

  #renew(request: WireKeepAliveRequest): void {
    if (this.#final !== undefined) return;
    const { lease, headers, auth } = this.#owner;
    const problem = identityProblem(auth, this.#context.identity);
    if (problem !== undefined) return this.fail(problem);
    const id = decodeLeaseId(request);
    // As in etcd, the header has the revision from before the renewal.
    const header = encodeHeader(headers.at(headers.replicaStatus().revision));
    this.#pending++;
    this.#unanswered++;
    if (this.#pending >= KEEP_ALIVES_MAX) this.#call.pause();
    const renewed = settled(lease.renew(id, this.#context));
    this.#responses = this.#responses
      .then(() => renewed)
      .then((outcome) => {
        this.#unanswered--;
        if (outcome.kind === "failed") return this.fail(outcome.failure);
        this.#write(encodeLeaseKeepAlive(header, { id, ttlSeconds: outcome.ttlSeconds }));
        this.#closeIfDone();
      });
  }

  #write(response: WireKeepAliveResponse): void {
    if (this.#closed) return;
    const { budget } = (this.#call as unknown as StreamCall).connection;
    budget.hold(RESPONSE_OVERHEAD_BYTES);
    this.#call.write(response, () => {
      budget.hold(-RESPONSE_OVERHEAD_BYTES);
      this.#pending--;
      if (!this.#closed && this.#call.isPaused()) this.#call.resume();
    });
  }

  #end(final: FinalStatus): void {
    this.#final ??= final;
    this.#closeIfDone();
  }

  #closeIfDone(): void {
    if (this.#final !== undefined && this.#unanswered === 0) this.#close(this.#final);
  }

  #close(final: FinalStatus): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#final = final;
    if (final.code === status.OK) this.#call.end();
    else if (final.code !== status.CANCELLED) this.#call.emit("error", final);
    this.#calls.ended(final.code);
    this.#owner.remove(this);
  }
}

type Outcome =
  | { readonly kind: "renewed"; readonly ttlSeconds: number }
  | { readonly kind: "failed"; readonly failure: unknown };

/**
 * Returns a failure as a value. A rejection would count as unhandled while earlier responses are
 * outstanding.
 */
function settled(renewed: Promise<number>): Promise<Outcome> {
  return renewed.then(
    (ttlSeconds) => ({ kind: "renewed", ttlSeconds }),
    (failure: unknown) => ({ kind: "failed", failure }),
  );
}
