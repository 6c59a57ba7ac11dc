import type { HoldfastError } from "@holdfast/base";
import type { Operation, OperationResult } from "@holdfast/protocol/commands";
import type { ActiveState } from "../apply/applied-state.ts";
import type { MemberLevels } from "../levels/member-levels.ts";
import type { MemberContext } from "../member-context.ts";
import type { ReplicaCall } from "../replica-api.ts";
import { NodeSession } from "./node-session.ts";
import type { Proposer } from "./proposer.ts";
import { isUrgent } from "./urgent-operations.ts";

/** A member's two sessions. Urgent operations never share a queue or a batch with the others. */
export class ProposalLanes {
  readonly #state: ActiveState;
  readonly #normal: NodeSession;
  readonly #urgent: NodeSession;

  constructor(
    context: MemberContext,
    proposer: Proposer,
    state: ActiveState,
    levels: MemberLevels,
  ) {
    this.#state = state;
    this.#normal = new NodeSession(context, proposer, state, levels);
    this.#urgent = new NodeSession(context, proposer, state, levels, "urgent");
  }

  /** The size of the operations without a result. */
  get openBytes(): number {
    return this.#normal.openBytes + this.#urgent.openBytes;
  }

  propose(operation: Operation, call: ReplicaCall): Promise<OperationResult> {
    const lane = isUrgent(operation, this.#state.machine.leases) ? this.#urgent : this.#normal;
    return lane.propose(operation, call);
  }

  /** Sends the operations that waited for a leader. */
  leaderKnown(): void {
    this.#urgent.leaderKnown();
    this.#normal.leaderKnown();
  }

  failAll(error: HoldfastError): void {
    this.#urgent.failAll(error);
    this.#normal.failAll(error);
  }
}
