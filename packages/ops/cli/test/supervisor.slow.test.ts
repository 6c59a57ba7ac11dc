import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import {
  CLUSTER_LIMITS,
  type ClusterConfig,
  COMPACTION_DEFAULT,
  HEALING_DEFAULT,
} from "@holdfast/config";
import { freePorts } from "@holdfast/testkit";
import { expect, onTestFinished, test, vi } from "vitest";
import { Supervisor } from "../src/up/supervisor.ts";
import { listen } from "./ports.ts";

// A loaded machine starts processes slowly.
vi.setConfig({ testTimeout: 20_000 });

const PROGRAM = fileURLToPath(new URL("./fixtures/node-program.mjs", import.meta.url));

interface Fixture {
  readonly supervisor: Supervisor;
  readonly directory: string;
  readonly config: ClusterConfig;
  /** All lines that were shown, unless the test has removed them. */
  readonly lines: string[];
  /** Waits for `count` events of a node, and returns them sorted, without pids and times. */
  events(nodeId: string, count: number): Promise<string[]>;
  misbehave(nodeId: string, how: string): void;
  /** Ends a misbehaviour. */
  behave(nodeId: string, how: string): void;
  pidOf(nodeId: string): number;
}

test("starts all nodes, shows their leader, and frees all ports at the end", async () => {
  const { supervisor, directory, lines } = await createFixture();

  await supervisor.start();
  const rows = supervisor.rows;
  const taken = await supervisor.stop();

  expect(rows.map(({ id, role }) => `${id} ${role}`)).toEqual(["n1 leader", "n2 follower"]);
  expect(taken).toEqual([]);
  await expect.poll(() => lines).toContainEqual(expect.stringContaining("waitedMs=12"));
  expect(readFileSync(join(directory, "n1.data.log"), "utf8")).toContain('"serving"');
});

test("a killed node is restarted at once, and the next leader is shown", async () => {
  const { supervisor, events, misbehave, pidOf } = await createFixture();
  await supervisor.start();
  const killed = pidOf("n1");

  misbehave("n1", "second-term");
  process.kill(killed, "SIGKILL");

  expect(await events("n1", 3)).toMatchInlineSnapshot(`
    [
      "n1 has restarted as process N in N ms",
      "n1 is the new leader, term 2, N ms after the exit of n1",
      "n1, the leader, was killed by SIGKILL; restarting it",
    ]
  `);
});

test("a node that a fault has killed stays down until the fault ends", async () => {
  const { supervisor, events, pidOf } = await createFixture();
  await supervisor.start();
  const killed = pidOf("n2");

  supervisor.setFault("n2", { state: "killed", forMs: 60_000 });

  expect(await events("n2", 1)).toMatchInlineSnapshot(`
    [
      "n2 was killed by SIGKILL; restarting it in 60 s",
    ]
  `);
  expect(pidOf("n2")).toBe(0);
  supervisor.setFault("n2", undefined);
  expect(await events("n2", 2)).toMatchInlineSnapshot(`
    [
      "n2 has restarted as process N in N ms",
      "n2 was killed by SIGKILL; restarting it in 60 s",
    ]
  `);
  expect(pidOf("n2")).not.toBe(killed);
});

test("a paused node continues when the fault ends, and stops although it is paused", async () => {
  const { supervisor, pidOf } = await createFixture();
  await supervisor.start();
  const state = () => / ([A-Z]) /.exec(readFileSync(`/proc/${pidOf("n2")}/stat`, "utf8"))?.[1];

  supervisor.setFault("n2", { state: "paused", forMs: 60_000 });
  await expect.poll(state).toBe("T");
  supervisor.setFault("n2", undefined);
  await expect.poll(state).toBe("S");

  supervisor.setFault("n2", { state: "paused", forMs: 60_000 });
  await expect.poll(state).toBe("T");
  expect(await supervisor.stop()).toEqual([]);
});

test("a first start that takes long is not called a restart", async () => {
  const { supervisor, events, misbehave, behave } = await createFixture();
  misbehave("n2", "starts-late");
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const started = supervisor.start();
  await expect.poll(() => supervisor.rows[0]?.role, { timeout: 10_000 }).toBe("leader");
  vi.runAllTimers();
  await started;
  vi.useRealTimers();

  behave("n2", "starts-late");

  expect(await events("n2", 1)).toMatchInlineSnapshot(`
    [
      "n2 has started as process N in N ms",
    ]
  `);
});

test("a node that fails to start shows the reason, and is restarted with growing delays", async () => {
  const { supervisor, events, misbehave } = await createFixture();
  misbehave("n2", "fails");

  const started = supervisor.start();

  expect(await events("n2", 4)).toMatchInlineSnapshot(`
    [
      "n2 exited with code 1; restarting it",
      "n2 exited with code 1; restarting it in 0.2 s",
      "n2 failed: its directory is corrupted",
      "n2 failed: its directory is corrupted",
    ]
  `);
  await supervisor.stop();
  await started;
});

test("a node that ignores SIGTERM is killed within five seconds", async () => {
  const { supervisor, misbehave } = await createFixture();
  misbehave("n2", "ignores-sigterm");
  await supervisor.start();

  const before = performance.now();
  const taken = await supervisor.stop();

  expect(taken).toEqual([]);
  expect(performance.now() - before).toBeLessThan(5_000);
});

test("a port that is still in use after the stop is reported with its process", async () => {
  const { supervisor, config, misbehave } = await createFixture();
  misbehave("n2", "listens-nowhere");
  await supervisor.start();
  const address = config.nodes[1]?.client ?? "";
  await listen(Number(address.split(":")[1]));

  const taken = await supervisor.stop();

  expect(taken).toEqual([expect.stringContaining(address)]);
  expect(taken[0]).toContain(`${process.pid}`);
});

async function createFixture(): Promise<Fixture> {
  const directory = mkdtempSync(join(tmpdir(), "holdfast-up-"));
  const [client1, peer1, client2, peer2] = await freePorts(4);
  const config: ClusterConfig = {
    cluster: "test",
    raft: { heartbeatMs: 100, electionTimeoutMs: 1000, leaderZone: undefined },
    limits: { ...CLUSTER_LIMITS, diskReserveBytes: 0 },
    compaction: COMPACTION_DEFAULT,
    healing: HEALING_DEFAULT,
    tls: {},
    nodes: [
      { id: "n1", client: `127.0.0.1:${client1}`, peer: `127.0.0.1:${peer1}` },
      { id: "n2", client: `127.0.0.1:${client2}`, peer: `127.0.0.1:${peer2}` },
    ].map((node) => ({
      ...node,
      listen: { client: node.client, peer: node.peer },
      data: join(directory, `${node.id}.data`),
      zone: undefined,
      role: "voter" as const,
    })),
  };
  for (const { id, client, peer } of config.nodes) {
    writeFileSync(join(directory, `${id}.json`), JSON.stringify({ client, peer, leader: "n1" }));
  }
  const lines: string[] = [];
  const launch = {
    command: process.execPath,
    argumentsOf: (nodeId: string) => [PROGRAM, directory, nodeId],
    env: process.env,
  };
  const supervisor = new Supervisor(config, launch, (line) => lines.push(line));
  onTestFinished(async () => {
    await supervisor.stop();
    rmSync(directory, { recursive: true, force: true });
  });
  return {
    supervisor,
    directory,
    config,
    lines,
    events: async (nodeId, count) => {
      // Log lines have a bar, and reports of a slow start are indented.
      const shown = () => lines.filter((line) => line.includes(nodeId) && !/\||^ /.test(line));
      await expect.poll(() => shown().length, { timeout: 10_000 }).toBeGreaterThanOrEqual(count);
      const pid = supervisor.rows.find(({ id }) => id === nodeId)?.pid;
      const varying = new RegExp(`\\b(${pid}\\b(?!\\.)|\\d+(?= ms))`, "g");
      return shown()
        .slice(0, count)
        .map((line) => line.replace(varying, "N"))
        .sort();
    },
    misbehave: (nodeId, how) => writeFileSync(join(directory, `${nodeId}.${how}`), ""),
    behave: (nodeId, how) => rmSync(join(directory, `${nodeId}.${how}`)),
    pidOf: (nodeId) => supervisor.rows.find(({ id }) => id === nodeId)?.pid ?? 0,
  };
}
