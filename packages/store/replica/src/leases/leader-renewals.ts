import { type MemberId, RenewedSet, type Term } from "@holdfast/base";
import { LEASE_IDS_MAX } from "@holdfast/protocol/commands";
import { z } from "zod";
import type { ActiveState } from "../apply/applied-state.ts";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { ReadIndex } from "../consensus/read-index.ts";
import type { MemberContext } from "../member-context.ts";
import type { PeerRequests } from "../peers/peer-requests.ts";
import { COUNT, type PeerRequest } from "../peers/request-declaration.ts";
import type { LeaseKeeper } from "./lease-keeper.ts";

/** The TTL of each lease in seconds. 0 or a missing element: the renewal needs a log entry. */
type Ttls = readonly number[];

interface RenewalRequest {
  /** The sender's term after it received the renewals. */
  readonly term: Term;
  readonly ids: readonly bigint[];
}

export const RENEW_LEASES: PeerRequest<RenewalRequest, Ttls> = {
  name: "renew-leases",
  request: z.object({ term: COUNT, ids: z.array(z.bigint()).max(LEASE_IDS_MAX) }),
  response: z.array(COUNT).max(LEASE_IDS_MAX),
  repeatMs: 250,
  usesSideConnection: true,
};

const NOT_RENEWED: Ttls = [];

export interface LeaderRenewalsDeps extends MemberContext {
  readonly core: CoreLoop;
  readonly readIndex: ReadIndex;
  readonly state: ActiveState;
  readonly requests: PeerRequests;
}

/** Renews leases in the leader's memory, without a log entry (decision 13). */
export class LeaderRenewals {
  /** The number of renewals that this member has served as the leader. */
  renewedCount = 0;
  readonly #deps: LeaderRenewalsDeps;
  readonly #keeper: LeaseKeeper;
  readonly #pending = new RenewedSet<(ttls: Ttls) => void>();

  constructor(deps: LeaderRenewalsDeps, keeper: LeaseKeeper) {
    this.#deps = deps;
    this.#keeper = keeper;
    deps.requests.handle(RENEW_LEASES, (request, { from }) => this.#serve(request, from));
  }

  /** Never rejects. After any failure, use the log. */
  renew(ids: readonly bigint[]): Promise<Ttls> {
    const { self, core, requests, electionTimeoutMs } = this.#deps;
    const { leader, term } = core;
    if (leader === undefined) return Promise.resolve(NOT_RENEWED);
    const response =
      leader === self
        ? this.#serve({ term, ids }, self)
        : requests.request(leader, RENEW_LEASES, { term, ids }, electionTimeoutMs);
    return new Promise((resolve) => {
      const settle = (ttls: Ttls): void => {
        this.#pending.delete(settle);
        resolve(ttls);
      };
      this.#pending.add(settle);
      response.then(settle, () => settle(NOT_RENEWED));
    });
  }

  /** Stops waiting for responses. Call this when the leader changes or this member stops. */
  abandon(): void {
    for (const settle of [...this.#pending]) settle(NOT_RENEWED);
  }

  async #serve({ term, ids }: RenewalRequest, sender: MemberId): Promise<Ttls> {
    const { core, state, readIndex, clock, electionTimeoutMs } = this.#deps;
    // Extend first, so that a lease cannot expire while its renewal waits for the quorum.
    let ttls = this.#extend(ids);
    if (ttls.every((ttl) => ttl === 0)) return NOT_RENEWED;
    const index = core.confirmedReadIndex(sender, term);
    if (index === undefined || state.applied < index) {
      await readIndex.wait({ deadline: clock.now() + electionTimeoutMs });
      // The wait may have revealed a revocation or a new leader.
      ttls = this.#extend(ids);
    }
    for (const ttl of ttls) if (ttl > 0) this.renewedCount++;
    return ttls;
  }

  #extend(ids: readonly bigint[]): Ttls {
    return ids.map((id) => this.#keeper.extend(id) ?? 0);
  }
}
