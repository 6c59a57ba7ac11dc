import type { MemberId, StoreId } from "@holdfast/base";
import { expect, test } from "vitest";
import { isAboutToJoin } from "../src/handshake.ts";
import { clusterOf, networkOf, pair } from "./support/peer-port-fixture.ts";
import { until } from "./support/real-time.ts";
import type { LogLine } from "./support/recording-logger.ts";

const NEVER_MS = 3_600_000;

const warningsIn = (lines: readonly LogLine[]) =>
  lines.filter(({ level }) => level === "warn").map(({ fields }) => fields["code"]);

/** Returns the log of a member whose peer does not join the cluster. */
async function dialUninitializedPeer(firstContactMs: number): Promise<readonly LogLine[]> {
  const { identity, address } = await clusterOf().start(4);
  const { b } = await pair();
  const lines: LogLine[] = [];
  const peer = { ...identity, id: 4 as MemberId, peerAddress: address };
  networkOf(b.identity, lines, { firstContactMs }).setPeers([peer]);
  return lines;
}

test("a peer that may still be starting causes no warning", async () => {
  const lines = await dialUninitializedPeer(NEVER_MS);

  await until(
    () => lines.some(({ fields }) => fields["code"] === "waiting-for-peer"),
    "a dial fails",
  );

  expect(warningsIn(lines)).toEqual([]);
});

test("a peer that stays down causes a warning, although the reason is the same", async () => {
  const lines = await dialUninitializedPeer(300);

  await expect.poll(() => warningsIn(lines)).toContain("peer-not-connected");
});

test("a lost peer causes a warning immediately", async () => {
  const { a, b } = await pair();
  const lines: LogLine[] = [];
  const peer = { ...a.identity, id: a.identity.memberId as MemberId, peerAddress: a.address };
  networkOf(b.identity, lines, { firstContactMs: NEVER_MS }).setPeers([peer]);
  await until(() => lines.some(({ fields }) => fields["code"] === "peer-connected"), "it connects");

  await a.kill();

  await expect.poll(() => warningsIn(lines)).toContain("peer-not-connected");
});

test("an admitted node is about to join, but a member or a wiped node is not", async () => {
  const { a, b } = await pair();
  const admitted = { ...a.identity, clusterId: undefined };
  const wiped = { ...admitted, storeId: "e".repeat(32) as StoreId };

  expect(isAboutToJoin(admitted, b.identity)).toBe(true);
  expect(isAboutToJoin(wiped, b.identity)).toBe(false);
  expect(isAboutToJoin(a.identity, b.identity)).toBe(false);
});
