import type { Clock, MemberId, Millis } from "@holdfast/base";
import { z } from "zod";
import type { SnapshotProgress } from "../observers.ts";
import { COUNT, type PeerNotification, type PeerRequest } from "../peers/request-declaration.ts";

export interface Shortage {
  /** How much more disk space the receiver needs; 0 once it has enough. */
  readonly missingBytes: number;
  readonly totalBytes?: number | undefined;
}

/**
 * Tells the sender that its snapshot does not fit. A new member cannot tell operators itself,
 * because it does not know their users yet.
 */
export const SNAPSHOT_SHORTAGE: PeerNotification<Shortage> = {
  name: "snapshot-shortage",
  request: z.object({ missingBytes: COUNT, totalBytes: COUNT.optional() }),
};

/** Asks the leader whether the sender is a voter without which no entry can commit. */
export const IS_NEEDED: PeerRequest<Record<string, never>, boolean> = {
  name: "is-needed",
  request: z.object({}),
  response: z.boolean(),
  repeatMs: 500,
};

/** The receiver tries again every few seconds, as long as it needs a snapshot. In ms. */
const VALID_MS: Millis = 10_000;

/** The snapshots in one direction that do not fit, by peer. A shortage outlasts each attempt. */
export class SnapshotShortages {
  readonly #direction: SnapshotProgress["direction"];
  readonly #clock: Clock;
  readonly #nameOf: (peer: MemberId) => string;
  readonly #latest = new Map<MemberId, Shortage & { readonly at: Millis }>();

  constructor(
    direction: SnapshotProgress["direction"],
    clock: Clock,
    nameOf: (peer: MemberId) => string,
  ) {
    this.#direction = direction;
    this.#clock = clock;
    this.#nameOf = nameOf;
  }

  set(peer: MemberId, shortage: Shortage): void {
    this.#expire();
    if (shortage.missingBytes === 0) this.#latest.delete(peer);
    else this.#latest.set(peer, { ...shortage, at: this.#clock.now() });
  }

  has(peer: MemberId): boolean {
    this.#expire();
    return this.#latest.has(peer);
  }

  clear(): void {
    this.#latest.clear();
  }

  /** Returns the shortages, and the transfers that have none. */
  overlay(transfers: readonly SnapshotProgress[]): readonly SnapshotProgress[] {
    this.#expire();
    const short = [...this.#latest].map(([peer, { missingBytes, totalBytes }]) => ({
      ...{ direction: this.#direction, peer: this.#nameOf(peer), bytes: 0, seconds: 0 },
      ...{ totalBytes, missingBytes },
    }));
    return [...short, ...transfers.filter(({ peer }) => short.every((one) => one.peer !== peer))];
  }

  #expire(): void {
    const since = this.#clock.now() - VALID_MS;
    for (const [peer, { at }] of this.#latest) if (at < since) this.#latest.delete(peer);
  }
}
