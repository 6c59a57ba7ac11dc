import { OverloadedError } from "@holdfast/replica";
import type { AddressesOf } from "../cluster-service.ts";
import type { Identity } from "../identity.ts";
import { EMBEDDED_CLIENT, type RequestClient } from "../measured-request.ts";
import { MembershipPoller } from "./membership-poller.ts";
import { SessionCloser } from "./session-closer.ts";
import type { RequestAudit, SessionSink } from "./session-messages.ts";
import { type SessionDeps, SessionStream } from "./session-stream.ts";

interface SessionServiceDeps extends SessionDeps {
  /** The zones of the nodes by their names. */
  readonly zones?: Pick<ReadonlyMap<string, string>, "get">;
  readonly addressesOf?: AddressesOf | undefined;
  /** Whether clients should avoid the node with this name. */
  readonly isDegraded?: ((node: string) => boolean) | undefined;
}

/**
 * The session streams of a node. It informs their clients about membership changes and of
 * the degradation level.
 */
export class SessionService {
  readonly #deps: SessionDeps;
  readonly #streams = new Set<SessionStream>();
  readonly #members: MembershipPoller;
  readonly #closer: SessionCloser;
  #isDraining = false;

  constructor({ zones = new Map(), addressesOf, isDegraded, ...deps }: SessionServiceDeps) {
    const { clock } = deps;
    this.#deps = deps;
    this.#members = new MembershipPoller({
      clock,
      replica: deps.replica,
      admission: deps.calls.admission,
      zones,
      addressesOf,
      isDegraded,
      changed: (members) => {
        for (const stream of this.#streams) stream.changed(members);
      },
      stopped: () => this.#drainAll(),
    });
    this.#closer = new SessionCloser(
      deps.replica,
      deps.clock,
      deps.logger,
      deps.limits.closeDelayMs,
    );
  }

  get streams(): number {
    return this.#streams.size;
  }

  /** @throws {OverloadedError} if this node has too many streams or is stopping. */
  open(
    sink: SessionSink,
    identity?: Identity,
    audit?: RequestAudit,
    client: RequestClient = EMBEDDED_CLIENT,
  ): SessionStream {
    if (this.#isDraining)
      throw new OverloadedError("this node is shutting down; connect to another node");
    if (this.#streams.size >= this.#deps.limits.streamsMax) {
      throw new OverloadedError(
        `${this.#streams.size} session streams are already open on this node; connect to another node`,
      );
    }
    const stream = new SessionStream(this.#deps, sink, {
      members: () => this.#members.members(),
      closed: (session) => this.#closer.add(session, identity?.name),
      ended: (ended) => this.#remove(ended),
      identity,
      audit,
      client,
    });
    this.#streams.add(stream);
    this.#members.start();
    return stream;
  }

  /** Ends each stream after its last outstanding reply. */
  drain(): void {
    this.#isDraining = true;
    this.#closer.stop();
    this.#members.poll();
    this.#drainAll();
  }

  #drainAll(): void {
    for (const stream of [...this.#streams]) stream.drain();
  }

  #remove(stream: SessionStream): void {
    this.#streams.delete(stream);
    if (this.#streams.size === 0) this.#members.stop();
  }
}
