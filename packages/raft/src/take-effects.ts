import { assert } from "@holdfast/base";
import type { Outbox } from "./outbox.ts";
import { knownLeader, type RaftState } from "./raft-state.ts";
import type { Effects, PersistBatch } from "./types/effects.ts";

/** Takes the effects of a batch of inputs: one write, and one set of messages for each peer. */
export function takeEffects(state: RaftState): Effects | undefined {
  const { outbox } = state;
  askForReads(state);
  const persist = takePersist(state);
  const effects: Effects = {
    persist,
    messages: outbox.messages,
    applyTo: state.log.applicable,
    fetches: outbox.fetches,
    snapshotsWanted: outbox.snapshotsWanted,
    snapshotFetch: outbox.snapshotFetch,
    snapshotDropped: outbox.snapshotDropped,
    outcomes: outbox.outcomes,
    transitions: outbox.transitions,
  };
  const empty = persist === undefined && isIdle(outbox) && effects.applyTo === state.lastApplyTo;
  if (empty) return undefined;
  assert(effects.applyTo >= state.lastApplyTo, "applyTo never decreases");
  state.lastApplyTo = effects.applyTo;
  outbox.clear();
  return effects;
}

/** Whether there is nothing to hand out apart from a write. */
function isIdle(outbox: Outbox): boolean {
  return (
    outbox.messages.length === 0 &&
    outbox.outcomes.length === 0 &&
    outbox.transitions.length === 0 &&
    outbox.fetches.length === 0 &&
    outbox.snapshotsWanted.length === 0 &&
    outbox.snapshotFetch === undefined &&
    outbox.snapshotDropped === undefined
  );
}

/** All reads in this batch share one request to the leader. */
function askForReads(state: RaftState): void {
  const leader = knownLeader(state);
  if (leader === undefined || leader === state.id) return;
  const id = state.reads.ask(state.now);
  if (id === undefined) return;
  const { term } = state;
  state.outbox.messages.push({ kind: "read-index-request", from: state.id, to: leader, term, id });
}

function takePersist(state: RaftState): PersistBatch | undefined {
  const { outbox, log, persist } = state;
  const { compact, install } = outbox;
  const changed = compact !== undefined || install !== undefined;
  if (!outbox.hardStateDirty && !log.hasUnflushed && !changed) {
    if (persist.idle) outbox.messages.push(...outbox.held);
    else if (outbox.held.length > 0) persist.hold(outbox.held);
    outbox.held = [];
    return undefined;
  }
  // The commit index is written along with term and vote, but is never worth a write of its own.
  const hardState = { term: state.term, vote: state.vote, commit: log.applicable };
  const entries = log.takeUnflushed();
  const { held: messages, selfVote } = outbox;
  const { now: at, term } = state;
  const installs = install !== undefined;
  const seq = persist.push({ lastIndex: log.last.index, messages, selfVote, at, term, installs });
  return { seq, hardState, entries, compact, install };
}
