import { clusterSafety, lastCopies, type Millis } from "@holdfast/base";
import type { KeyspaceHost } from "./keyspace-host.ts";
import type { KeyspaceState } from "./keyspace-state.ts";

/** A keyspace must lack its quorum in two reviews that are at least this far apart, in ms. */
const REVIEW_MS: Millis = 3_000;

/** Logs an event when a named keyspace has lost its quorum, and when it has it again. */
export class QuorumEvents {
  readonly #host: KeyspaceHost;
  #reviewedAt: Millis = Number.NEGATIVE_INFINITY;
  /** The number of reviews in a row that have found each keyspace without a quorum. */
  #failures = new Map<string, number>();

  constructor(host: KeyspaceHost) {
    this.#host = host;
  }

  /** Call this often on the leader of the system group. */
  review(list: () => readonly KeyspaceState[]): void {
    const { clock, logger } = this.#host;
    if (clock.now() - this.#reviewedAt < REVIEW_MS) return;
    this.#reviewedAt = clock.now();
    const before = this.#failures;
    this.#failures = new Map();
    for (const keyspace of list().filter(({ health }) => health !== "creating")) {
      const { name } = keyspace;
      const safety = clusterSafety([keyspace]);
      const failures = before.get(name) ?? 0;
      if (safety.withoutQuorum.length === 0) {
        if (failures > 1)
          logger.info(
            { code: "quorum-regained", event: "keyspace", subject: name },
            `keyspace ${name} regained its quorum`,
          );
        continue;
      }
      this.#failures.set(name, failures + 1);
      const facts = [`keyspace ${name} has no quorum`, ...lastCopies(safety)];
      if (failures === 1)
        logger.error(
          { code: "quorum-lost", event: "keyspace", subject: name },
          facts.join(", and "),
        );
    }
  }
}
