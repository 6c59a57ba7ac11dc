import type { LogIndex, MemberId, Millis } from "@holdfast/base";
import { z } from "zod";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { FullDiskGuard } from "../disk-space/full-disk-guard.ts";
import type { MemberContext } from "../member-context.ts";
import { acknowledgingPeers, isCritical } from "../membership/critical-node.ts";
import { COUNT, type PeerCall, type PeerRequest } from "../peers/request-declaration.ts";

/**
 * Asks the leader whether a quorum without the sender has acknowledged the entry at `index`, and
 * can acknowledge further ones. If so, the sender stops.
 */
export const MAY_LEAVE: PeerRequest<{ readonly index: LogIndex }, boolean> = {
  name: "may-leave",
  request: z.object({ index: COUNT }),
  response: z.boolean(),
  repeatMs: 500,
};

/**
 * A member that may leave has stopped, and is no longer live, after this many election timeouts.
 */
const LEAVING_TIMEOUTS = 3;

export interface LeaveRequestsDeps extends MemberContext {
  readonly core: Pick<CoreLoop, "status">;
  readonly disks: Pick<FullDiskGuard, "isFull">;
}

/**
 * Decides on the leader whether the quorum can spare a corrupted member (decision 21). Only the
 * leader knows who acknowledges entries, and it never lets two members count on each other.
 */
export class LeaveRequests {
  readonly #deps: LeaveRequestsDeps;
  /** The members that were allowed to leave, and until when they may still look live. */
  readonly #leaving = new Map<MemberId, Millis>();

  constructor(deps: LeaveRequestsDeps) {
    this.#deps = deps;
  }

  /** The handler of {@link MAY_LEAVE}. */
  decide(index: LogIndex, { from, deadline }: PeerCall): boolean {
    if (!this.#canSpare(from, index)) return false;
    this.#leaving.set(from, deadline + LEAVING_TIMEOUTS * this.#deps.electionTimeoutMs);
    return true;
  }

  #canSpare(member: MemberId, index: LogIndex): boolean {
    const { self, clock, core, disks } = this.#deps;
    const { role, membership, membershipIndex, commit, peers } = core.status();
    if (role !== "leader" || membershipIndex > commit) return false;
    for (const [id, until] of this.#leaving) if (clock.now() >= until) this.#leaving.delete(id);
    const staying = [self, ...acknowledgingPeers(peers, index)].filter(
      (id) => !this.#leaving.has(id),
    );
    // The leader rejects puts if every quorum needs a full disk. The member may not prevent that.
    const hasRoom = (id: MemberId) => (id === member || staying.includes(id)) && !disks.isFull(id);
    const allowsPuts = !isCritical(undefined, membership, hasRoom);
    if (allowsPuts && isCritical(member, membership, hasRoom)) return false;
    return !isCritical(member, membership, (id) => staying.includes(id));
  }
}
