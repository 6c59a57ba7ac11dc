import { status } from "@grpc/grpc-js";
import {
  firstKey,
  type RequestClient,
  type RequestDescription,
  type RequestMeter,
  type RequestTimes,
} from "@holdfast/api";
import { requestedOperation } from "@holdfast/auth";
import type { Logger } from "@holdfast/base";
import { unexpectedStatus, type WireStatus } from "@holdfast/protocol";
import { DurationCounts } from "../telemetry/duration-counts.ts";

export type MethodType = "unary" | "server_stream" | "bidi_stream";

/** The labels of a method in metrics: `grpc_service="etcdserverpb.KV", grpc_method="Put"`. */
export interface MethodName {
  readonly service: string;
  readonly method: string;
  readonly type: MethodType;
}

const CODES = 17;
/** Upper bounds of the duration histogram, seconds, as in gRPC's metrics for Go. */
const CALL_BUCKETS: readonly number[] = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];
/** 0.1 s to 7 minutes, as in etcd. */
const DEFRAGMENT_BUCKETS = Array.from({ length: 13 }, (_, power) => 0.1 * 2 ** power);

/** Methods that wait for other clients. Their calls are not measured as requests. */
const WAITING: ReadonlySet<string> = new Set(["Lock", "Campaign", "Take"]);
/** Reads that yield to other clients. They count for their client, but their time is no latency. */
const BACKGROUND: ReadonlySet<string> = new Set(["MeasurePrefixes"]);
/** What the methods do with keys or jobs. */
const KINDS: ReadonlyMap<string, "read" | "write"> = new Map([
  ["Range", "read"],
  ["Put", "write"],
  ["DeleteRange", "write"],
  ["Txn", "write"],
  ["Add", "write"],
  ["Finish", "write"],
  ["Fail", "write"],
]);

/** A unary call whose duration is measured. */
export interface MeasuredCall extends RequestTimes {
  readonly request: object;
  describeClient(): RequestClient;
}

/**
 * Counts the calls of one method, for metrics and for the drain, and logs their unexpected
 * failures.
 */
export class MethodCalls {
  readonly name: MethodName;
  /** The durations of the calls that were passed to {@link ended}. */
  readonly durations: DurationCounts = new DurationCounts(CALL_BUCKETS);
  #inFlight = 0;
  #streamedMessages = 0;
  readonly #handled = new Float64Array(CODES);
  readonly #kind: "read" | "write" | undefined;
  readonly #isBackground: boolean;
  readonly #logger: Logger;
  readonly #meter: RequestMeter | undefined;
  readonly #ended: () => void;

  constructor(name: MethodName, ended: () => void, logger: Logger, meter?: RequestMeter) {
    this.#logger = logger;
    this.name = name;
    this.#ended = ended;
    this.#kind = KINDS.get(name.method);
    this.#isBackground = BACKGROUND.has(name.method);
    this.#meter = WAITING.has(name.method) ? undefined : meter;
  }

  get inFlight(): number {
    return this.#inFlight;
  }

  /** Returns the number of calls that ended with a code. */
  handled(code: status): number {
    return this.#handled[code] ?? 0;
  }

  get startedCalls(): number {
    return this.#handled.reduce((sum, count) => sum + count, this.#inFlight);
  }

  /** The number of messages that clients have sent. */
  get receivedMessages(): number {
    return this.name.type === "bidi_stream" ? this.#streamedMessages : this.startedCalls;
  }

  /** Counts a new call. Returns its start time, for {@link ended}. */
  started(): number {
    this.#inFlight += 1;
    return performance.now();
  }

  /** Counts a new stream, and the messages that it receives. */
  streamStarted(stream: { on(event: "data", listener: () => void): unknown }): void {
    this.started();
    stream.on("data", () => {
      this.#streamedMessages += 1;
    });
  }

  /** Without `call`, the duration is not measured. */
  ended(code: status, call?: MeasuredCall, failure?: string): void {
    this.#inFlight -= 1;
    if (call !== undefined) {
      this.durations.add((performance.now() - call.since) / 1000);
      const describe = (): RequestDescription => this.#describe(call, code);
      if (this.#isBackground) this.#meter?.backgroundReadEnded(describe);
      else this.#meter?.ended(call, this.#kind, 1, failure, describe);
    }
    const known = code >= 0 && code < CODES ? code : status.UNKNOWN;
    this.#handled[known] = (this.#handled[known] ?? 0) + 1;
    this.#ended();
  }

  /**
   * Logs a failure that has no status of its own, and returns the status that the client gets for
   * it.
   */
  unexpected(failure: unknown): WireStatus {
    const { service, method } = this.name;
    this.#logger.error({ failure, service, method }, "a call failed unexpectedly");
    return unexpectedStatus(failure);
  }

  #describe(call: MeasuredCall, statusCode: status): RequestDescription {
    const method = `${this.name.service}/${this.name.method}`;
    const operation = requestedOperation(`/${method}`, call.request);
    return {
      method,
      statusCode,
      client: call.describeClient(),
      keyOf: () => operation && firstKey(operation),
    };
  }
}

/** Counts the calls on the client port. */
export class RpcMetrics {
  /** The durations of the successful calls of `Defragment`. */
  readonly defragmentations: DurationCounts = new DurationCounts(DEFRAGMENT_BUCKETS);
  readonly #methods: MethodCalls[] = [];
  readonly #logger: Logger;
  readonly #meter: RequestMeter | undefined;
  #idle: PromiseWithResolvers<void> | undefined;

  /** @param meter also measures the requests; default: none */
  constructor(logger: Logger, meter?: RequestMeter) {
    this.#logger = logger;
    this.#meter = meter;
  }

  /** The handlers of a replica that replaces another one continue its counts. */
  method(name: MethodName): MethodCalls {
    const known = this.#methods.find(
      (one) => one.name.service === name.service && one.name.method === name.method,
    );
    if (known !== undefined) return known;
    const calls = new MethodCalls(name, () => this.#callEnded(), this.#logger, this.#meter);
    this.#methods.push(calls);
    return calls;
  }

  methods(): readonly MethodCalls[] {
    return this.#methods;
  }

  inFlight(): number {
    return this.#methods.reduce((sum, { inFlight }) => sum + inFlight, 0);
  }

  /** Resolves when no call is in flight. */
  idle(): Promise<void> {
    if (this.inFlight() === 0) return Promise.resolve();
    this.#idle ??= Promise.withResolvers();
    return this.#idle.promise;
  }

  #callEnded(): void {
    if (this.#idle === undefined || this.inFlight() > 0) return;
    this.#idle.resolve();
    this.#idle = undefined;
  }
}
