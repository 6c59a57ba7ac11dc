import { FIRST_GROUP, fromByteString, type Revision, silentLogger } from "@holdfast/base";
import { encodeBatch, type Operation } from "@holdfast/protocol/commands";
import { type Entry, resolveRaftOptions } from "@holdfast/raft";
import { hashStateSteps, type PublishedRevisions, rowLayout } from "@holdfast/state-machine";
import { STATE_LIMITS } from "@holdfast/storage";
import { type OpenState, openState } from "../src/apply/applied-state.ts";
import { runSteps } from "../src/apply/run-steps.ts";
import { TimeSlicer } from "../src/apply/time-slicer.ts";
import { resolveReplicaOptions } from "../src/replica-options.ts";
import type { ManualTime } from "./manual-time.ts";
import type { StoreDisk } from "./memory-disk.ts";

export const SESSION: Uint8Array = new Uint8Array(16).fill(7);

/** The log of one session: its opening, then one put per entry. */
export function putEntries(count: number, { valueBytes = 200, term = 1 } = {}): readonly Entry[] {
  return Array.from({ length: count }, (_, at) => {
    const operation: Operation =
      at === 0
        ? { kind: "session-open" }
        : {
            kind: "put",
            key: fromByteString(`key ${at % 500}`),
            value: new Uint8Array(valueBytes).fill(at),
            lease: 0n,
            prevKv: false,
            ignoreValue: false,
            ignoreLease: false,
          };
    const batch = { session: SESSION, firstSequence: at, ackedBelow: 0, operations: [operation] };
    return { index: at + 1, term, kind: "commands", payload: encodeBatch(batch) };
  });
}

/** The parts with which tests open a state. */
export function stateParts(
  time: ManualTime,
  disk: Pick<StoreDisk, "openEngine">,
  published: (revision: Revision) => void = () => undefined,
) {
  return {
    published: ({ revision }: PublishedRevisions) => published(revision),
    clock: time,
    eventLoop: time,
    options: resolveReplicaOptions({
      raft: resolveRaftOptions(),
      state: { ...STATE_LIMITS, flushDelayMs: 50 },
    }),
    logger: silentLogger,
    openEngine: (directory: string) => disk.openEngine(directory),
  };
}

/** Opens a state, applies the entries and makes them durable. */
export async function madeState(
  entries: readonly Entry[],
  time: ManualTime,
  disk: StoreDisk,
): Promise<OpenState> {
  const parts = stateParts(time, disk);
  const state = await openState("state.1", parts);
  const slices = new TimeSlicer(parts.clock, parts.eventLoop, 5);
  for (const { index, term, payload } of entries) {
    const applying = runSteps(state.machine.apply({ index, term, payload }), state.rows, slices);
    if (applying instanceof Promise) await time.until(applying);
    state.store.markCommitPoint(index);
  }
  await time.until(state.store.flush());
  return state;
}

/** A text that is equal for two states if all replicated rows and the applied index are equal. */
export async function fingerprint(state: OpenState, time: ManualTime): Promise<string> {
  const { machine, rows } = state;
  const slices = new TimeSlicer(time, time, 5);
  const steps = hashStateSteps(machine.point, rowLayout(FIRST_GROUP));
  const { hash, storeRevision } = await time.until(Promise.resolve(runSteps(steps, rows, slices)));
  return `${machine.applied.index}:${machine.rollingHash}:${storeRevision}:${hash}`;
}
