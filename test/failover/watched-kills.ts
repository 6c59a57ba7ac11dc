import { UniqueWrites } from "@holdfast/chaos";
import type { Cluster } from "holdfast/testing";
import { expect } from "vitest";
import { repair } from "../support/shared-cluster.ts";
import { disorderIn, FollowingClients } from "./following-clients.ts";

/** The timeout for reading all keys from nodes that have just started, in ms. */
const READ_ALL_MS = 60_000;

export interface WatchedKills {
  readonly prefix: string;
  readonly watches: number;
  readonly kills: number;
  readonly perSecond: number;
  /** The number of acknowledged writes before the next kill. */
  readonly writesBetween: number;
}

/**
 * Kills the leader several times during writes. Then checks that each watch has received each write
 * once and in order.
 */
export async function expectAllReceived(cluster: Cluster, given: WatchedKills): Promise<object> {
  const { prefix, watches, kills, perSecond, writesBetween } = given;
  await using client = await cluster.connect();
  const { revision } = await client.put(`${prefix}begin`, "");
  await using followers = await FollowingClients.start(cluster, {
    prefix,
    from: revision,
    count: watches,
  });
  const writes = new UniqueWrites(prefix, { perSecond });
  await writes.addSdk(cluster, 64);
  for (let kill = 0; kill < kills; kill++) {
    await writes.untilMore(writesBetween);
    const leader = await cluster.leader();
    await leader.kill();
    await writes.untilMore(writesBetween);
    await leader.start();
  }
  await writes.stop();
  await repair(cluster);
  const { revision: last } = await client.put(`${prefix}end`, "");
  await followers.untilReceived(last);
  await using reader = await cluster.connect({ callTimeoutMs: READ_ALL_MS });
  const { entries } = await reader.range({ prefix });
  const stored = entries
    .map((entry) => ({ revision: entry.modRevision, key: entry.key, value: entry.text() }))
    .sort((a, b) => a.revision - b.revision);
  for (const changes of followers.received) {
    expect(disorderIn(changes)).toEqual([]);
    // Each key is written once, so the stored keys are all changes.
    expect(changes).toEqual(stored);
  }
  expect(await writes.lost(reader)).toEqual([]);
  return { writes: writes.acknowledged.length, events: stored.length * watches };
}
