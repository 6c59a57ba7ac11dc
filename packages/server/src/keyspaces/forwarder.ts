import { setTimeout as pause } from "node:timers/promises";
import { status } from "@grpc/grpc-js";
import { type CallStatus, StreamCall } from "@holdfast/grpc-server";
import type { Keyspace, Keyspaces } from "@holdfast/keyspaces";
import { NoLeaderError } from "@holdfast/replica";
import type { ClientServices } from "../client-services.ts";
import { contextOf } from "../grpc/unary-call.ts";
import type { ForwardedCall } from "./forwarded-call.ts";
import { FORWARDED_METADATA_BYTES_MAX, forwardedHeaders } from "./forwarded-headers.ts";
import { ForwardingLink } from "./forwarding-link.ts";
import type { LocalKeyspaces } from "./local-keyspaces.ts";
import { droppedError, STOPPED, unservedStatus } from "./routed-call.ts";

/** When no node has taken a call, the pause before the next round doubles from the first value to the second, in ms. */
const PAUSE_MS = { first: 10, max: 250 };
/** How often a call that is safe to repeat may lose its replica. */
const REPEATS_MAX = 8;
const LARGE_METADATA: CallStatus = {
  code: status.INVALID_ARGUMENT,
  details: `holdfast: the metadata of a forwarded call may have at most ${FORWARDED_METADATA_BYTES_MAX} bytes`,
};

/**
 * Finds a replica for the calls that this node cannot serve at once (decision 70). The receiver never forwards a call
 * again, so there are no loops.
 */
export class Forwarder {
  readonly #node: ClientServices;
  readonly #keyspaces: Keyspaces;
  readonly #local: LocalKeyspaces;
  /** The links for new calls. Each keyspace has its own, so that its load and its limits do not affect the others. */
  readonly #links = new Map<string, ForwardingLink>();
  /** Also has the links that only complete their calls. */
  readonly #open = new Set<ForwardingLink>();
  readonly #routes = new Map<string, readonly string[]>();
  readonly #calls = new Map<ForwardedCall, Promise<unknown>>();
  #isDraining = false;
  #isStopped = false;

  constructor(node: ClientServices, keyspaces: Keyspaces, local: LocalKeyspaces) {
    this.#node = node;
    this.#keyspaces = keyspaces;
    this.#local = local;
    keyspaces.onChange(() => this.#routesChanged());
  }

  /** @param keyspace A name, or the keyspace in which the call has already run. */
  forward(keyspace: string | Keyspace, call: ForwardedCall): void {
    if (this.#isDraining && call.call instanceof StreamCall) return call.fail(STOPPED);
    const ended = this.#run(keyspace, call)
      .catch((failure: unknown) => call.fail(unservedStatus(failure)))
      .finally(() => this.#calls.delete(call));
    this.#calls.set(call, ended);
  }

  /** Ends the streams, so that their clients continue on another node. */
  endStreams(): void {
    this.#isDraining = true;
    for (const { call } of this.#calls.keys()) {
      if (call instanceof StreamCall) call.fail(STOPPED);
    }
  }

  /** Resolves when the present calls have ended. */
  idle(): Promise<unknown> {
    return Promise.all(this.#calls.values());
  }

  stop(): void {
    this.#isStopped = true;
    for (const { connection } of this.#open) connection.close();
  }

  async #run(chosen: string | Keyspace, call: ForwardedCall): Promise<void> {
    const lookUp = this.#node.calls.call(contextOf(call.call));
    const keyspace =
      typeof chosen === "string" ? await this.#keyspaces.require(chosen, lookUp) : chosen;
    const headers = forwardedHeaders(call.call, keyspace);
    if (headers === undefined) return call.fail(LARGE_METADATA);
    for (let repeats = 0; repeats <= REPEATS_MAX; repeats++) {
      if (await this.#runOnce(keyspace, call, headers)) return;
    }
    call.fail(STOPPED);
  }

  /** Offers a call to the replicas until one starts it. Returns false if the call must run again. */
  async #runOnce(
    { name, id }: Keyspace,
    call: ForwardedCall,
    headers: readonly string[],
  ): Promise<boolean> {
    const { calls, clock } = this.#node;
    const { timeoutMs, requireLeader } = contextOf(call.call);
    const { electionTimeoutMs } = this.#node.headers.replicaStatus();
    const deadline = calls.deadline(
      requireLeader ? Math.min(timeoutMs, electionTimeoutMs) : timeoutMs,
    );
    let pauseMs = PAUSE_MS.first;
    while (!call.call.cancelled) {
      if (this.#keyspaces.find(name)?.id !== id) throw droppedError(name);
      if (await this.#offer(name, call, headers)) return true;
      if (call.wasStarted) return false;
      // The client gets the reason before its own deadline.
      if (this.#isDraining || clock.now() + pauseMs >= deadline)
        throw new NoLeaderError(`no node serves the keyspace "${name}"`);
      await pause(pauseMs);
      pauseMs = Math.min(2 * pauseMs, PAUSE_MS.max);
    }
    return true;
  }

  /** Tries each replica once: the one on this node, the leader, the others. Returns whether the call is settled. */
  async #offer(name: string, call: ForwardedCall, headers: readonly string[]): Promise<boolean> {
    call.wasStarted = false;
    const local = this.#local.taking(name, call.path);
    if (local !== undefined && call.isUnread) {
      local.serve(call.path, call.call, call.respond);
      return true;
    }
    const route = this.#routes.get(name) ?? this.#keyspaces.route(name).map((node) => node.name);
    this.#routes.set(name, route);
    for (const node of route) {
      if (await this.#link(name, node)?.use((connection) => call.run(connection, headers)))
        return true;
      if (call.wasStarted) break;
    }
    this.#routes.delete(name);
    return false;
  }

  #link(keyspace: string, node: string): ForwardingLink | undefined {
    const key = `${keyspace} ${node}`;
    const known = this.#links.get(key);
    if (known?.connection.isClosed === false) return known;
    const socket = this.#isStopped ? undefined : this.#node.dialForwarding?.(node);
    if (socket === undefined) return undefined;
    const link = new ForwardingLink(node, socket);
    this.#links.set(key, link);
    this.#open.add(link);
    socket.once("close", () => {
      this.#open.delete(link);
      if (this.#links.get(key) === link) this.#links.delete(key);
    });
    return link;
  }

  /** The peer network notices a silent node much earlier than the pings of a link. */
  #routesChanged(): void {
    this.#routes.clear();
    if (this.#open.size === 0) return;
    const connected = this.#keyspaces.nodes().filter(({ isConnected }) => isConnected);
    for (const { node, connection } of this.#open) {
      if (!connected.some(({ name }) => name === node)) connection.close();
    }
  }
}
