import { status } from "@grpc/grpc-js";
import type { CallStatus } from "@holdfast/grpc-http2";
import type { Attempt, Destination, Hop, Node } from "@holdfast/replica-host";
import type { ClientEdgeDeps } from "../client-services.ts";
import { TOO_MANY_REQUESTS } from "../grpc/too-many-requests.ts";
import { contextOf } from "../grpc/unary-call.ts";
import { ForwardedCall } from "./forwarded-call.ts";
import {
  FORWARDED_METADATA_BYTES_MAX,
  forwardedHeaders,
  headerBytes,
} from "./forwarded-headers.ts";
import { CONNECTION_LOST } from "./forwarding-attempt.ts";
import { ForwardingLink } from "./forwarding-link.ts";
import {
  kindOf,
  type Respond,
  type RoutedCall,
  type RoutedMethod,
  STOPPED,
  scopeOf,
  unservedStatus,
} from "./routed-call.ts";
import type { ServedKeyspaces } from "./served-keyspaces.ts";

const LARGE_METADATA: CallStatus = {
  code: status.INVALID_ARGUMENT,
  details: `holdfast: forwarded call metadata must not exceed ${FORWARDED_METADATA_BYTES_MAX} bytes`,
};

/** Carries gRPC calls to the nodes that the router chooses (decision 70). */
export class Forwarder {
  readonly #node: Node;
  readonly #served: ServedKeyspaces;
  readonly #peers: ClientEdgeDeps["peers"];
  /**
   * The links for new calls. Each keyspace has its own, so that its load and its limits do not
   * affect the others.
   */
  readonly #links = new Map<string, ForwardingLink>();
  /** Also has the links that only complete their calls. */
  readonly #open = new Set<ForwardingLink>();
  readonly #calls = new Map<ForwardedCall, Promise<unknown>>();
  #isDraining = false;
  #isStopped = false;

  constructor(node: Node, served: ServedKeyspaces, peers: ClientEdgeDeps["peers"]) {
    this.#node = node;
    this.#served = served;
    this.#peers = peers;
    node.links.onChange(() => this.#closeSilentLinks());
  }

  /** @param keyspace A name, or the keyspace in which the call has already run. */
  forward(
    keyspace: string | Destination,
    method: RoutedMethod,
    call: RoutedCall,
    respond: Respond,
  ): void {
    const forwarded = new ForwardedCall(method.path, call, respond);
    if (this.#isDraining && forwarded.isResumable) return forwarded.fail(STOPPED);
    const ended = this.#node.router
      .forward(keyspace, {
        kind: kindOf(method, call),
        scope: scopeOf(method, call),
        isCancelled: () => call.cancelled,
        context: () => contextOf(call),
        runHere: (open) => {
          if (forwarded.isUnread) this.#served.of(open).serve(method.path, call, respond);
          return forwarded.isUnread;
        },
        runOn: (hop) => this.#runOn(hop, forwarded),
      })
      .then(
        (interruption) =>
          interruption && forwarded.fail(interruption === "lost" ? CONNECTION_LOST : STOPPED),
      )
      .catch((failure: unknown) => forwarded.fail(unservedStatus(failure)))
      .finally(() => this.#calls.delete(forwarded));
    this.#calls.set(forwarded, ended);
  }

  /** Ends the streams, so that their clients continue on another node. */
  endStreams(): void {
    this.#isDraining = true;
    for (const call of this.#calls.keys()) call.handOver();
  }

  /** Resolves when the present calls have ended. */
  idle(): Promise<unknown> {
    return Promise.all(this.#calls.values());
  }

  stop(): void {
    this.#isStopped = true;
    for (const { connection } of this.#open) connection.close();
  }

  async #runOn(hop: Hop, call: ForwardedCall): Promise<Attempt> {
    const headers = forwardedHeaders(call.call, hop);
    if (headers === undefined) {
      call.fail(LARGE_METADATA);
      return "ended";
    }
    const link = this.#link(hop.name, hop.node);
    if (link === undefined || (hop.hasFallback && !(await link.opensPromptly))) return "unserved";
    const release = link.largeHeaders.reserve(call.call.connection.budget, headerBytes(headers));
    if (release !== undefined)
      return link.use((connection) => call.run(connection, headers, hop.shown)).finally(release);
    call.fail(TOO_MANY_REQUESTS);
    return "ended";
  }

  #link(keyspace: string, node: string): ForwardingLink | undefined {
    const key = `${keyspace} ${node}`;
    const known = this.#links.get(key);
    if (known?.takesCalls === true) return known;
    const socket = this.#isStopped ? undefined : this.#peers?.dialForwarding(node);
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
  #closeSilentLinks(): void {
    for (const link of this.#open) {
      link.closeUnless(() => this.#node.links.named(link.node) !== undefined);
    }
  }
}
