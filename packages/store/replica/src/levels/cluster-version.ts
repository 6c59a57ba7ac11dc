import { type Cancel, type FeatureLevel, OLDEST_LEVEL } from "@holdfast/base";
import { isReserved } from "@holdfast/raft";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { MemberContext } from "../member-context.ts";
import type { MembershipChanges } from "../membership/membership-changes.ts";
import type { PeerPresence } from "../peers/peer-presence.ts";

/** The pause before a failed or postponed change is tried again, in ms. */
const RETRY_MS = 50;

/**
 * Raises the cluster version, on the leader, as soon as every member reads a newer level than the
 * cluster writes. The version is a part of the membership: it takes effect with the entry that
 * raises it, a new member knows it before its first entry, and no member can be added at the same
 * time. An absent member does not hold it below `OLDEST_LEVEL` (decision 20).
 */
export class ClusterVersion {
  readonly #context: MemberContext;
  readonly #core: Pick<CoreLoop, "status">;
  readonly #presence: Pick<PeerPresence, "announcedBy">;
  readonly #changes: Pick<MembershipChanges, "propose">;
  #isProposing = false;
  #logged: FeatureLevel | undefined;
  #isStopped = false;
  #cancel: Cancel = () => undefined;

  constructor(
    context: MemberContext,
    core: Pick<CoreLoop, "status">,
    presence: Pick<PeerPresence, "announcedBy">,
    changes: Pick<MembershipChanges, "propose">,
  ) {
    this.#context = context;
    this.#core = core;
    this.#presence = presence;
    this.#changes = changes;
  }

  /** Call this after each leader change, the membership or a connection. */
  check(): void {
    const { self, options } = this.#context;
    const { newest } = options.levels;
    const { role, membership, membershipIndex } = this.#core.status();
    this.#log(membership.clusterVersion);
    if (role !== "leader" || this.#isProposing || this.#isStopped) return;
    const readByAll = Math.min(
      ...membership.profiles
        // A reserved place has no build yet. The leader checks the build of the store that takes
        // it.
        .filter((profile) => !isReserved(profile))
        // An absent member can return only with a build that the handshake accepts.
        .map(({ id }) => (id === self ? newest : (this.#presence.announcedBy(id) ?? OLDEST_LEVEL))),
    );
    if (readByAll <= membership.clusterVersion) return;
    const version = Math.min(readByAll, options.clusterVersionMax?.() ?? readByAll);
    if (version <= membership.clusterVersion) return this.#checkLater();
    this.#isProposing = true;
    const { voters, learners, promotions, profiles } = membership;
    const target = { voters, learners, promotions, profiles, clusterVersion: version };
    void this.#changes.propose(membershipIndex, target).then((outcome) => {
      this.#isProposing = false;
      // A member may have connected meanwhile.
      if (outcome?.kind !== "membership-done" || version < newest) this.#checkLater();
    });
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancel();
  }

  #log(clusterVersion: FeatureLevel): void {
    if (clusterVersion === this.#logged) return;
    this.#logged = clusterVersion;
    this.#context.logger.info({ clusterVersion }, "cluster version in effect");
  }

  #checkLater(): void {
    this.#cancel();
    this.#cancel = this.#context.clock.timer(RETRY_MS, () => this.check());
  }
}
