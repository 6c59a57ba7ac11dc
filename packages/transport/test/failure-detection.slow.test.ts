import { performance } from "node:perf_hooks";
import type { BootId } from "@holdfast/base";
import { reportFigure } from "@holdfast/testkit";
import { expect, onTestFinished, test, vi } from "vitest";
import type { PeerLimits } from "../src/peer-limits.ts";
import { PeerCluster, type PeerProcess } from "./conformance/peer-cluster.ts";
import { type ChildPeer, startChildPeer } from "./support/child-peer.ts";
import { grpcFixture } from "./support/grpc-fixture.ts";
import { until } from "./support/real-time.ts";

vi.setConfig({ testTimeout: 30_000 });

test("both other members report a killed process as gone once", async () => {
  const { a, c, b, child } = await twoAndAChild();
  const killedAt = performance.now();

  child.process.kill("SIGKILL");
  await until(
    () => eventKinds(a, b).includes("gone") && eventKinds(c, b).includes("gone"),
    "the process is reported as gone",
  );

  const tookMs = performance.now() - killedAt;
  expect(eventKinds(a, b)).toEqual(["connected", "disconnected", "gone"]);
  expect(eventKinds(c, b)).toEqual(["connected", "disconnected", "gone"]);
  expect(eventKinds(a, c)).toEqual(["connected"]);
  reportFigure("report of a killed peer, ms", tookMs, { below: 150 });
});

test("a restarted process is connected in both directions", async () => {
  const { a, b, child, members } = await twoAndAChild();
  child.process.kill("SIGKILL");
  await until(() => eventKinds(a, b).includes("gone"), "the process is reported as gone");
  // Long enough for the longest pause between dials.
  await waitMs(2_000);
  const bootId = "c".repeat(32) as BootId;
  const identity = { ...b.identity, bootId };

  const again = await startChildPeer(identity, child.port);
  const openAt = performance.now();
  again.introduce(identity);
  await until(() => eventKinds(a, b).at(-1) === "connected", "connected to the new process");
  await until(() => again.reports.some(({ peer }) => peer === a.id), "connected from it");

  reportFigure("connection to a restarted peer, ms", performance.now() - openAt, { below: 500 });
  expect(eventKinds(a, b)).toEqual(["connected", "disconnected", "gone", "connected"]);
  expect(members).toHaveLength(3);
});

test("a process that stops normally is reported as gone", async () => {
  const { a, b, child } = await twoAndAChild();

  child.process.send({ kind: "stop" });
  await until(() => eventKinds(a, b).includes("gone"), "the process is reported as gone");

  expect(eventKinds(a, b)).toEqual(["connected", "disconnected", "gone"]);
});

test("a paused process is disconnected, not gone, and connected when it resumes", async () => {
  const quick = { pingMs: 100, pingTimeoutMs: 200, handshakeTimeoutMs: 200 };
  const { a, b, child } = await twoAndAChild(quick);

  child.process.kill("SIGSTOP");
  await until(() => eventKinds(a, b).includes("disconnected"), "the silence was noticed");
  await waitMs(700);
  child.process.kill("SIGCONT");
  await until(() => eventKinds(a, b).at(-1) === "connected", "connected again");

  expect(eventKinds(a, b)).toEqual(["connected", "disconnected", "connected"]);
});

interface Scene {
  readonly a: PeerProcess;
  readonly c: PeerProcess;
  /** The child process as a member. */
  readonly b: PeerProcess;
  readonly child: ChildPeer;
  readonly members: readonly PeerProcess[];
}

/** Two networks in this process and one in a child process, all connected. */
async function twoAndAChild(limits: Partial<PeerLimits> = {}): Promise<Scene> {
  // Treats every connection as a long one.
  const cluster = new PeerCluster(grpcFixture({ steadyMs: 1, ...limits }));
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  const a = await cluster.start(1);
  const c = await cluster.start(3);
  const seat = await cluster.start(2);
  await seat.kill();
  const child = await startChildPeer(seat.identity, 0);
  const b = { ...seat, address: `127.0.0.1:${child.port}` };
  const members = [a, b, c];
  cluster.introduce(members);
  child.introduce(b.identity);
  const connected = (): boolean =>
    [a, c].every((one) => eventKinds(one, b).includes("connected")) &&
    child.reports.filter(({ kind }) => kind === "connected").length === 2;
  await until(connected, "all are connected");
  return { a, b, c, child, members };
}

/** The kinds of a process's events about a peer, without messages. */
function eventKinds(process: PeerProcess, peer: PeerProcess): readonly string[] {
  return process.recorded
    .filter((event) => "peer" in event && event.peer === peer.id)
    .map(({ kind }) => kind);
}

async function waitMs(ms: number): Promise<void> {
  const end = performance.now() + ms;
  await until(() => performance.now() > end, "time passes", ms + 1_000);
}
