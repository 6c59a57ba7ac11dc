import { type Cancel, type Millis, messageOf } from "@holdfast/base";
import type { KeyspaceLimits } from "@holdfast/protocol/commands";
import { isReserved } from "@holdfast/raft";
import { ITEM_BYTES, LEASES_MAX } from "@holdfast/state-machine";
import type { ActiveState } from "../apply/applied-state.ts";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { MemberContext } from "../member-context.ts";
import type { MemberReports } from "../peers/member-reports.ts";
import type { NodeSession } from "../propose/node-session.ts";
import { type Holdings, lowerOf, offerOf } from "./node-shares.ts";

export interface LimitsKeeperDeps extends MemberContext {
  readonly core: Pick<CoreLoop, "isLeader" | "status">;
  readonly state: Pick<ActiveState, "machine">;
  readonly session: Pick<NodeSession, "propose">;
  readonly reports: Pick<MemberReports, "of" | "askAll">;
  readonly budgets: { readonly shares: number };
  /** The other replicas on this node. */
  others(): readonly Holdings[];
}

const PROPOSAL_MS: Millis = 10_000;
const RETRY_MS: Millis = 500;
/** A smaller relative change of a share is not worth a log entry. */
const TOLERANCE = 1 / 32;
/** The leader renews the burst allowance when the keyspace has used this fraction of it. */
const RENEWAL_SHARE = 1 / 8;

/**
 * Keeps the replicated limits at those of the smallest member, while this member leads
 * (decision 81). One report can lower them, but a missing report never does.
 */
export class LimitsKeeper {
  readonly #deps: LimitsKeeperDeps;
  #seen: { readonly limits: KeyspaceLimits | undefined; readonly term: number } | undefined;
  /** The usage at which the next check is due. */
  #checkAt = 0;
  #isProposing = false;
  #isStopped = false;
  #cancel: Cancel = () => undefined;

  constructor(deps: LimitsKeeperDeps) {
    this.#deps = deps;
  }

  /** The limits that this node can afford. */
  offer(): KeyspaceLimits {
    const { options, budgets, others } = this.#deps;
    return offerOf(options.writeBytesMax, others(), Math.max(1, budgets.shares));
  }

  /** Call this when entries have been applied. */
  advanced(term: number): void {
    const { limits } = this.#deps.state.machine;
    const isSame = this.#seen?.term === term && this.#seen.limits === limits;
    if (isSame && this.#used < this.#checkAt) return;
    this.#seen = { limits, term };
    this.check();
  }

  /** Call this after each change of the members, of their reports, or of this node's replicas. */
  check(): void {
    const { core, state } = this.#deps;
    this.#checkAt = Number.POSITIVE_INFINITY;
    if (!core.isLeader || this.#isProposing || this.#isStopped) return;
    const { term } = core.status();
    const { applied, limits: current } = state.machine;
    // Until then, the leader may not know the latest limits.
    if (applied.term !== term) return;
    const smallest = this.#smallest(current);
    const { revisionBytes, items, shares } = smallest;
    // The limits are from an older log or backup, and a member has not reported yet.
    if (shares === undefined) {
      if (items !== current?.items || hasMoved(current.revisionBytes, revisionBytes))
        void this.#propose({ revisionBytes, items });
      return;
    }
    // All keyspaces are offered the same idle memory, so each may take only a part of it before
    // its leader looks again.
    const wanted = { ...smallest, items: Math.min(LEASES_MAX, this.#used + items) };
    this.#checkAt = this.#used + RENEWAL_SHARE * items;
    if (isOutdated(current, wanted, RENEWAL_SHARE * items)) void this.#propose(wanted);
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancel();
  }

  get #used(): number {
    const { leases, sessionCount, queues } = this.#deps.state.machine;
    return Math.max(leases.count, sessionCount, queues.items);
  }

  async #propose(limits: KeyspaceLimits): Promise<void> {
    const { state, session, reports, clock, logger } = this.#deps;
    const level = limits.revisionBytes === state.machine.limits?.revisionBytes ? "debug" : "info";
    this.#isProposing = true;
    const result = await session
      .propose({ kind: "set-limits", ...limits }, { deadline: clock.now() + PROPOSAL_MS })
      .catch((error: unknown) =>
        logger.debug({ why: messageOf(error) }, "failed to set the limits"),
      );
    this.#isProposing = false;
    this.#cancel();
    if (this.#isStopped) return;
    if (result?.kind !== "set-limits") {
      this.#cancel = clock.timer(RETRY_MS, () => this.check());
      return;
    }
    logger[level](
      { code: "keyspace-limits-set", ...limits },
      "keyspace limits are determined by the smallest member",
    );
    reports.askAll();
    this.check();
  }

  #smallest(current: KeyspaceLimits | undefined): KeyspaceLimits {
    const { self, core, reports, budgets, others } = this.#deps;
    const assumed = current && assumedOffer(current, budgets.shares);
    const reported = core
      .status()
      .membership.profiles.filter((profile) => profile.id !== self && !isReserved(profile))
      .flatMap(({ id }) => reports.of(id) ?? assumed ?? [])
      .reduce(lowerOf, this.offer());
    if (reported.shares === undefined) return reported;
    // The smallest member may be down or lagging. It must still fit what the keyspaces that may
    // share its node have committed meanwhile.
    const { poolBytes } = reported.shares;
    const neighbors = others().filter((other) => other.poolBytes <= poolBytes);
    return lowerOf(reported, offerOf(poolBytes, neighbors));
  }
}

/** Stands in for a missing report: the current limits, but at least an equal split of the pool. */
function assumedOffer(current: KeyspaceLimits, replicas: number): KeyspaceLimits {
  if (current.shares === undefined) return current;
  const { poolBytes, leases, sessions } = current.shares;
  const equal = Math.floor(poolBytes / ITEM_BYTES / replicas);
  return {
    ...current,
    shares: { poolBytes, leases: Math.max(leases, equal), sessions: Math.max(sessions, equal) },
  };
}

function isOutdated(
  current: KeyspaceLimits | undefined,
  wanted: KeyspaceLimits,
  itemsSlack: number,
): boolean {
  if (current?.shares === undefined || wanted.shares === undefined) return true;
  return (
    current.shares.poolBytes !== wanted.shares.poolBytes ||
    hasMoved(current.revisionBytes, wanted.revisionBytes) ||
    hasMoved(current.shares.leases, wanted.shares.leases) ||
    hasMoved(current.shares.sessions, wanted.shares.sessions) ||
    // The last step up to the maximum may be smaller than the slack.
    Math.abs(current.items - wanted.items) > (wanted.items === LEASES_MAX ? 0 : itemsSlack)
  );
}

function hasMoved(current: number, wanted: number): boolean {
  return Math.abs(wanted - current) > TOLERANCE * current;
}
