import { SETTINGS } from "@holdfast/keyspaces";
import { resolveRaftOptions } from "@holdfast/raft";
import type { OpenReplica } from "@holdfast/replica-host";
import { SNAPSHOT_LIMITS, VALUE_LIMITS } from "@holdfast/storage";
import { expect, test } from "vitest";
import type { Machine } from "../src/machine/machine.ts";
import { Scenario } from "./scenario.ts";

const KEYSPACES = 16;
const CHUNKS = 8;
const { chunkBytes } = SNAPSHOT_LIMITS;
const STEP_MS = 500;

const keyspacesOn = ({ process }: Machine): readonly OpenReplica[] =>
  process?.node?.replicas.all.filter(({ name }) => name !== "default") ?? [];

/** Writes the same key and value to all keyspaces. */
async function put(cluster: Scenario, key: string, value: Uint8Array): Promise<void> {
  const operation = {
    ...({ kind: "put", key: Buffer.from(key), value, lease: 0n } as const),
    ...({ prevKv: false, ignoreValue: false, ignoreLease: false } as const),
  };
  const { leader } = cluster;
  await cluster.operate((_, call) =>
    Promise.all(keyspacesOn(leader).map(({ replica }) => replica.propose(operation, call))),
  );
}

/** A cluster whose keyspaces each have a snapshot of more than {@link CHUNKS} chunks. */
async function start(snapshotBytesPerSecond: number): Promise<Scenario> {
  const cluster = await Scenario.start({
    snapshotBytesPerSecond,
    flushDelayMs: 50,
    segmentBytes: 4 * chunkBytes,
    values: VALUE_LIMITS,
    raft: resolveRaftOptions({ trailingBytes: 500 }),
  });
  for (let at = 0; at < KEYSPACES; at++) {
    const settings = SETTINGS.parse({ name: `tenant-${at}`, replicas: 3 });
    await cluster.operate(async (_, call) =>
      cluster.leader.process?.keyspaces?.create(settings, call),
    );
  }
  await cluster.run(5_000);
  const dice = cluster.stream("values");
  for (let at = 0; at < CHUNKS; at++) {
    const value = new Uint8Array(chunkBytes).map(() => dice.below(256));
    await put(cluster, `key/${at}`, value);
  }
  await cluster.run(5_000);
  return cluster;
}

// At the lower rate, a chunk waits for its turn longer than a request waits for its response.
test.for([2, 0.5])("keyspaces that share %d chunks per second all make progress", async (rate) => {
  const cluster = await start(rate * chunkBytes);
  const [receiver] = cluster.followers;
  const roundMs = (1_000 * KEYSPACES) / rate;
  const lastProgress = new Map<string, { readonly bytes: number; readonly at: number }>();
  const isRepaired = ({ name, replica }: OpenReplica): boolean =>
    lastProgress.has(name) && replica.status().role !== "learner" && replica.isServing;

  cluster.wipe(receiver);

  const until = cluster.timeline.now + 2 * CHUNKS * roundMs;
  while (keyspacesOn(receiver).filter(isRepaired).length < KEYSPACES) {
    // New entries allow a leader to offer a newer snapshot.
    await put(cluster, "clock", Uint8Array.of(1));
    await cluster.run(STEP_MS);
    const { now } = cluster.timeline;
    for (const { name, replica } of keyspacesOn(receiver)) {
      for (const { bytes } of replica.snapshotProgress()) {
        const last = lastProgress.get(name);
        if (last === undefined || bytes > last.bytes) lastProgress.set(name, { bytes, at: now });
        else expect(now - last.at, `the pause of ${name}`).toBeLessThanOrEqual(roundMs + STEP_MS);
      }
    }
    expect(now).toBeLessThan(until);
  }
  expect(receiver.process?.discardedSnapshots).toBe(0);
});
