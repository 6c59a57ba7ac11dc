import type { MemberId } from "@holdfast/base";
import type { NodeLinks } from "@holdfast/keyspaces";
import { COUNT, type PeerNotification, type PeerRequests } from "@holdfast/replica";
import { z } from "zod";
import { type ClusterEvent, EVENT, type EventLog } from "./event-log.ts";

/** The maximum number of events in a message. */
const MESSAGE_EVENTS_MAX = 200;

/** The names of the nodes of which a member has events, with the number of the latest. */
type Known = ReturnType<EventLog["latest"]>;

export const SUBSCRIBE: PeerNotification<Known> = {
  name: "subscribe-to-events",
  request: z.array(z.tuple([z.string(), COUNT])),
};

export const EVENTS: PeerNotification<readonly ClusterEvent[]> = {
  name: "events",
  request: z.array(EVENT),
};

/**
 * Copies events between the members, so that those of a dead node remain visible. A member that
 * connects to another subscribes to its events. The other one sends the events that the subscriber
 * lacks, and from then on each new event of its own. So a member has all events of a node up to the
 * latest, which is what a subscription says.
 */
export class EventExchange {
  readonly #log: EventLog;
  readonly #requests: PeerRequests;
  /**
   * The last subscription of each member. It may arrive before the connection to that member is
   * open.
   */
  readonly #subscriptions = new Map<MemberId, Known>();

  constructor(log: EventLog, links: Pick<NodeLinks, "requests" | "onConnected">) {
    const { requests } = links;
    this.#log = log;
    this.#requests = requests;
    requests.listen(EVENTS, (events) => log.merge(events));
    requests.listen(SUBSCRIBE, (known, peer) => {
      this.#subscriptions.set(peer, known);
      this.#sendMissing(peer, known);
    });
    log.onRecorded((event) => {
      for (const peer of this.#subscriptions.keys()) this.#requests.notify(peer, EVENTS, [event]);
    });
    links.onConnected((peer) => {
      requests.notify(peer, SUBSCRIBE, log.latest());
      const known = this.#subscriptions.get(peer);
      if (known !== undefined) this.#sendMissing(peer, known);
    });
  }

  #sendMissing(peer: MemberId, known: Known): void {
    const numbers = new Map(known);
    const missing = this.#log.all().filter(({ node, number }) => number > (numbers.get(node) ?? 0));
    for (let at = 0; at < missing.length; at += MESSAGE_EVENTS_MAX) {
      this.#requests.notify(peer, EVENTS, missing.slice(at, at + MESSAGE_EVENTS_MAX));
    }
  }
}
