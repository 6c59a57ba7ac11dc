import { type Clock, isRevisionJump, type Millis, type Revision } from "@holdfast/protocol/runtime";

/** What a holder knew when it sent a request. */
export interface RevisionBefore {
  readonly revision: Revision;
  /** Whether writes do not explain the revision of the response. */
  jumpsTo(revision: Revision): boolean;
  /** Call this if no recovery precedes the response's revision. */
  continuesTo(revision: Revision): void;
}

/**
 * The latest revision up to which a claim's holder has ruled out a recovery (decision 83).
 *
 * Its clock must not count suspensions. Time that it misses only makes the holder ask the cluster,
 * but a forward jump of the wall clock would let a recovery pass for ordinary writes.
 */
export class KnownRevision {
  readonly #clock: Clock;
  #revision: Revision;
  /** The store had at most that revision at this time. */
  #at: Millis;

  constructor(clock: Clock, revision: Revision, askedAt: Millis) {
    this.#clock = clock;
    this.#revision = revision;
    this.#at = askedAt;
  }

  beforeRequest(): RevisionBefore {
    const [revision, at, askedAt] = [this.#revision, this.#at, this.#clock.now()];
    return {
      revision,
      jumpsTo: (later) => isRevisionJump(revision, later, this.#clock.now() - at),
      continuesTo: (later) => {
        if (later >= this.#revision) [this.#revision, this.#at] = [later, askedAt];
      },
    };
  }
}
