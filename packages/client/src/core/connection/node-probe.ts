import { encodeQueries } from "@holdfast/protocol/commands";
import {
  type Cancel,
  type Clock,
  emptyBytes,
  type Millis,
  type Random,
  randomBytes,
} from "@holdfast/protocol/runtime";
import {
  SESSION_ID_BYTES,
  SESSION_PROTOCOL,
  type SessionReply,
  type SessionStream,
  type SessionTransport,
} from "./session-transport.ts";

/** The probe and connection timeout, in ms. */
export const PROBE_TIMEOUT_MS = 1000;

export interface ProbeDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly transport: SessionTransport;
  /** Probes ignore nodes from other clusters. */
  readonly cluster: { readonly id: number };
}

/**
 * Measures a node's latency with a linearizable read of no keys. That covers the path to the node,
 * its event loop, its link to the leader and its apply lag, needs no permission, and works with
 * every server version. A probe has its own connection, so that it never queues behind user calls.
 */
export class NodeProbe {
  readonly #deps: ProbeDeps;
  readonly #address: string;
  #stream: SessionStream | undefined;
  #isStarted = false;
  #readId = 0;
  #sentAt: Millis = 0;
  #done: ((ms: Millis | undefined) => void) | undefined;
  #cancelTimeout: Cancel | undefined;

  constructor(deps: ProbeDeps, address: string) {
    this.#deps = deps;
    this.#address = address;
  }

  /**
   * Resolves with the latency in ms, or {@link PROBE_TIMEOUT_MS} on a timeout. `undefined`: the
   * probe failed, which says nothing about speed. Only one probe may be in flight.
   */
  measure(): Promise<Millis | undefined> {
    return new Promise((resolve) => {
      this.#done = resolve;
      if (this.#isStarted) return this.#send();
      this.#startTimeout();
      this.#stream ??= this.#connect();
    });
  }

  /** Closes the connection. The next probe opens a new one. */
  close(): void {
    this.#stream?.close();
    this.#stream = undefined;
    this.#isStarted = false;
    this.#settle(undefined);
  }

  #connect(): SessionStream {
    const { transport, random } = this.#deps;
    const stream = transport.open(this.#address, {
      received: (reply) => this.#received(reply),
      ended: () => this.close(),
    });
    const sessionId = randomBytes(random, SESSION_ID_BYTES);
    stream.send({ kind: "start", protocol: SESSION_PROTOCOL, sessionId });
    return stream;
  }

  #send(): void {
    this.#startTimeout();
    this.#sentAt = this.#deps.clock.now();
    this.#stream?.send({
      kind: "request",
      commands: emptyBytes(),
      readId: ++this.#readId,
      queries: encodeQueries([]),
      // The client's timeout must fire first, because an error is not a measurement.
      timeoutMs: 2 * PROBE_TIMEOUT_MS,
      serializable: false,
      priority: "critical",
      commandTraces: [],
      queryTraces: [],
    });
  }

  #received(reply: SessionReply): void {
    if (reply.kind === "started") {
      if (reply.clusterId !== this.#deps.cluster.id) return this.close();
      if (!this.#isStarted && this.#done !== undefined) this.#send();
      this.#isStarted = true;
    } else if (reply.kind === "results" || reply.readId === 0) {
      this.close();
    } else if (reply.readId === this.#readId) {
      this.#settle(reply.kind === "failure" ? undefined : this.#deps.clock.now() - this.#sentAt);
    }
  }

  #startTimeout(): void {
    this.#cancelTimeout?.();
    this.#cancelTimeout = this.#deps.clock.timer(PROBE_TIMEOUT_MS, () =>
      this.#settle(PROBE_TIMEOUT_MS),
    );
  }

  #settle(ms: Millis | undefined): void {
    this.#cancelTimeout?.();
    this.#done?.(ms);
    this.#done = undefined;
  }
}
