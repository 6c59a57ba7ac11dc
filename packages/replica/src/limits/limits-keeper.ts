import { type Cancel, type Millis, messageOf, THIRD_LEVEL } from "@holdfast/base";
import type { KeyspaceLimits } from "@holdfast/protocol/commands";
import { ITEM_BYTES, LEASES_MAX } from "@holdfast/state-machine";
import type { ActiveState } from "../apply/applied-state.ts";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { MemberContext } from "../member-context.ts";
import { isReserved } from "../membership/plan-change.ts";
import type { MemberReports } from "../peers/member-reports.ts";
import type { NodeSession } from "../propose/node-session.ts";

export interface LimitsKeeperParts extends MemberContext {
  readonly core: Pick<CoreLoop, "isLeader" | "status">;
  readonly state: Pick<ActiveState, "machine">;
  readonly session: Pick<NodeSession, "propose">;
  readonly reports: Pick<MemberReports, "of">;
  readonly budgets: { readonly shares: number };
}

/** The number of writes of the maximum size that all replicas of a node may apply at once. */
const LARGEST_WRITES = 2;
const PROPOSAL_MS: Millis = 10_000;
const RETRY_MS: Millis = 500;

/** The share of one replica, on a node with this memory for one write and this many replicas. */
export function limitsOf(writeBytes: number, replicas: number): KeyspaceLimits {
  const share = writeBytes / Math.max(1, replicas);
  return {
    revisionBytes: Math.floor(Math.min(writeBytes, LARGEST_WRITES * share)),
    items: Math.min(LEASES_MAX, Math.floor(share / ITEM_BYTES)),
  };
}

/**
 * Keeps the replicated limits at those of the smallest member, while this member leads
 * (decision 81). One report can lower them, but they rise only with the reports of all members.
 */
export class LimitsKeeper {
  readonly #parts: LimitsKeeperParts;
  #seen: { readonly limits: KeyspaceLimits | undefined; readonly term: number } | undefined;
  #isProposing = false;
  #isStopped = false;
  #cancel: Cancel = () => undefined;

  constructor(parts: LimitsKeeperParts) {
    this.#parts = parts;
  }

  /** Call this when entries have been applied. */
  advanced(term: number): void {
    const { limits } = this.#parts.state.machine;
    if (this.#seen?.term === term && this.#seen.limits === limits) return;
    this.#seen = { limits, term };
    this.check();
  }

  /** Call this after each change of the members, of their reports, or of this node's replicas. */
  check(): void {
    const { core, state, session, clock, logger } = this.#parts;
    if (!core.isLeader || this.#isProposing || this.#isStopped) return;
    const { term, membership } = core.status();
    const { applied, limits: current } = state.machine;
    // Until then, the leader may not know the latest limits.
    if (applied.term !== term || membership.clusterVersion < THIRD_LEVEL) return;
    const wanted = this.#smallest(current);
    if (wanted.items === current?.items && wanted.revisionBytes === current.revisionBytes) return;
    this.#isProposing = true;
    void session
      .propose({ kind: "set-limits", ...wanted }, { deadline: clock.now() + PROPOSAL_MS })
      .then(
        () => logger.info({ ...wanted }, "the limits of the keyspace follow its smallest member"),
        (failure: unknown) => logger.debug({ why: messageOf(failure) }, "could not set the limits"),
      )
      .then(() => {
        this.#isProposing = false;
        this.#cancel();
        if (!this.#isStopped) this.#cancel = clock.timer(RETRY_MS, () => this.check());
      });
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancel();
  }

  #smallest(current: KeyspaceLimits | undefined): KeyspaceLimits {
    const { self, core, reports, options, budgets } = this.#parts;
    const own = limitsOf(options.writeBytesMax, budgets.shares);
    const unknown = current ?? limitsOf(options.writeBytesMin, budgets.shares);
    const all = core
      .status()
      .membership.profiles.filter((profile) => !isReserved(profile))
      .map(({ id }) => (id === self ? own : (reports.of(id) ?? unknown)));
    return {
      revisionBytes: Math.min(own.revisionBytes, ...all.map(({ revisionBytes }) => revisionBytes)),
      items: Math.min(own.items, ...all.map(({ items }) => items)),
    };
  }
}
