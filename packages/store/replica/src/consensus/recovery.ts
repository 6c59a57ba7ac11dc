import { CorruptStoreError, type LogIndex, type MemberId, type Random } from "@holdfast/base";
import { type MembershipCodec, Raft } from "@holdfast/raft";
import type { WalRecovered } from "@holdfast/storage";
import { type OpenState, type OpenStateDeps, openState } from "../apply/applied-state.ts";
import type { ReplicaOptions } from "../replica-options.ts";

export interface RecoveryDeps extends OpenStateDeps {
  readonly id: MemberId;
  readonly options: OpenStateDeps["options"] & Pick<ReplicaOptions, "raft">;
  readonly recovered: WalRecovered;
  readonly membershipCodec: MembershipCodec;
  readonly random: Random;
}

export interface RecoveredMember {
  readonly files: OpenState;
  readonly raft: Raft;
}

/**
 * The log and the applied state contradict each other: durable data was lost, so this member must
 * not take part.
 */
export class StoreInconsistentError extends CorruptStoreError {
  readonly code = "STORE_INCONSISTENT";
  readonly outcome = "unknown";
}

/**
 * Opens the applied state that the log names, and creates the consensus core from the log
 * (docs/design/raft.md). Repairs nothing.
 *
 * @throws {StoreInconsistentError} if the member could otherwise break an earlier vote or
 * acknowledgement.
 */
export async function recoverMember(deps: RecoveryDeps): Promise<RecoveredMember> {
  const { recovered } = deps;
  const files = await openState(recovered.head.stateDirectory, deps);
  try {
    const { index } = files.machine.applied;
    checkConsistent(recovered, index);
    return { files, raft: createRaft(deps, index) };
  } catch (error) {
    await files.store.close();
    await files.engine.close();
    throw error;
  }
}

function checkConsistent({ head, lastIndex }: WalRecovered, applied: LogIndex): void {
  const floor = Math.max(applied, head.hardState.commit);
  if (floor > lastIndex) {
    throw new StoreInconsistentError(
      `the state is applied up to entry ${applied} and entry ${head.hardState.commit} is committed, ` +
        `but the log ends at ${lastIndex}: its tail was lost`,
    );
  }
  if (applied < head.compacted.index) {
    throw new StoreInconsistentError(
      `the log begins after entry ${head.compacted.index}, but the state ends at ${applied}: ` +
        "state was lost",
    );
  }
}

function createRaft(deps: RecoveryDeps, applied: LogIndex): Raft {
  const { recovered, membershipCodec, id, random, options, clock } = deps;
  const { head } = recovered;
  const { hardState, compacted } = head;
  return new Raft({
    id,
    options: options.raft,
    random,
    membershipCodec,
    now: clock.now(),
    restored: {
      hardState,
      log: {
        compacted,
        termRuns: recovered.termRuns,
        lastIndex: recovered.lastIndex,
        commit: Math.max(hardState.commit, applied, compacted.index),
      },
      membership: membershipCodec.decode(head.membership),
      memberships: recovered.memberships.map(({ index, payload }) => ({
        index,
        membership: membershipCodec.decode(payload),
      })),
    },
  });
}
