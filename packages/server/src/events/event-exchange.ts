import type { MemberId } from "@holdfast/base";
import type {
  ClusterEvent,
  EventMessage,
  PeerEvents,
  PeerNetwork,
  Replica,
} from "@holdfast/replica";
import type { EventLog } from "./event-log.ts";

/** The maximum number of events in a message. */
const MESSAGE_EVENTS_MAX = 200;

type Request = Extract<EventMessage, { readonly kind: "events-request" }>;

/**
 * Copies events between the members. A member that connects to another asks for the events that it lacks. The other one answers, and
 * from then on sends each new event of its own. So a member has all events of a node up to the latest, which is what a request says.
 */
export class EventExchange {
  readonly #log: EventLog;
  readonly #replica: Pick<Replica, "identity">;
  readonly #network: () => Pick<PeerNetwork, "send">;
  readonly #connected = new Set<MemberId>();
  /** The last request of each member. It may arrive before the connection for the answer is open. */
  readonly #requests = new Map<MemberId, Request>();

  constructor(
    log: EventLog,
    replica: Pick<Replica, "identity">,
    network: () => Pick<PeerNetwork, "send">,
  ) {
    this.#log = log;
    this.#replica = replica;
    this.#network = network;
    log.onRecorded((event) => {
      for (const peer of this.#requests.keys()) this.#sendEvents(peer, [event]);
    });
  }

  /** Returns the callbacks for the network: they handle the messages about events, and pass on everything else. */
  before(events: PeerEvents): PeerEvents {
    return {
      ...events,
      received: (messages) => {
        for (const message of messages) {
          if (message.kind === "events") this.#log.merge(message.events);
          else if (message.kind === "events-request") this.#requested(message);
        }
        events.received(messages);
      },
      connected: (peer, node, address) => {
        events.connected(peer, node, address);
        this.#connected.add(peer);
        this.#request(peer);
        const request = this.#requests.get(peer);
        if (request !== undefined) this.#answer(request);
      },
      disconnected: (peer) => {
        this.#connected.delete(peer);
        events.disconnected(peer);
      },
    };
  }

  /** From the identity, because the status has no member id while the state is being opened. */
  get #self(): MemberId | undefined {
    return this.#replica.identity().memberId;
  }

  #request(peer: MemberId): void {
    const from = this.#self;
    if (from === undefined) return;
    this.#network().send(peer, [{ kind: "events-request", from, known: this.#log.latest() }]);
  }

  #requested(request: Request): void {
    this.#requests.set(request.from, request);
    if (this.#connected.has(request.from)) this.#answer(request);
  }

  #answer({ from: peer, known }: Request): void {
    const numbers = new Map(known);
    const missing = this.#log.all().filter(({ node, number }) => number > (numbers.get(node) ?? 0));
    for (let at = 0; at < missing.length; at += MESSAGE_EVENTS_MAX) {
      this.#sendEvents(peer, missing.slice(at, at + MESSAGE_EVENTS_MAX));
    }
  }

  #sendEvents(to: MemberId, events: readonly ClusterEvent[]): void {
    const from = this.#self;
    if (from !== undefined && this.#connected.has(to)) {
      this.#network().send(to, [{ kind: "events", from, events }]);
    }
  }
}
