import { SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { CLIENT_LIMITS } from "../src/core/base/client-limits.ts";
import { SessionClient } from "../src/core/connection/session-client.ts";
import { Holdfast } from "../src/core/holdfast.ts";
import { N1, N2, N3 } from "./client-fixture.ts";
import { ManualTime } from "./manual-time.ts";
import { MemoryCluster } from "./memory-cluster.ts";

interface Load {
  readonly clients: number;
  /** The mean pause of a client between two writes. */
  readonly pauseMs: number;
}

const STEP_MS = 100;
const STEPS_PER_SECOND = 10;

/** Many clients that write all the time. */
class Crowd {
  readonly time = new ManualTime();
  readonly cluster: MemoryCluster = new MemoryCluster(this.time, [N1, N2, N3]);
  failed = 0;

  async start({ clients, pauseMs }: Load): Promise<void> {
    this.cluster.leader = N1;
    for (let seed = 1; seed <= clients; seed++) {
      const { clock, eventLoop } = this.time;
      const random = new SeededRandom(seed);
      const session = new SessionClient(
        { clock, eventLoop, random, transport: this.cluster },
        { addresses: [N1, N2, N3], limits: CLIENT_LIMITS },
      );
      void session.open({ timeoutMs: 1000 });
      const status = () => Promise.reject(new Error("not used"));
      this.#write(new Holdfast(session, { status }, { timeoutMs: 5000 }), random, pauseMs);
    }
    await this.time.pass(15_000);
  }

  /** Delays all replies, as nodes do that have just started or are overloaded. */
  slowDown(): void {
    const random = new SeededRandom(1);
    for (const node of [N1, N2, N3])
      this.cluster.delaysMs.set(node, () => 30 + (random.uint32() % 60));
  }

  /**
   * Returns the number of messages, including probes, that the nodes received in each second, one
   * second for each 100 ms.
   */
  async messagesFor(ms: number): Promise<readonly number[]> {
    const counts: number[] = [];
    for (let passed = 0; passed < ms; passed += STEP_MS) {
      this.cluster.seen.length = 0;
      this.cluster.probed.length = 0;
      await this.time.pass(STEP_MS);
      counts.push(this.cluster.seen.length + this.cluster.probed.length);
    }
    return counts
      .slice(STEPS_PER_SECOND - 1)
      .map((_, at) => sum(counts.slice(at, at + STEPS_PER_SECOND)));
  }

  #write(client: Holdfast, random: SeededRandom, meanMs: number): void {
    const pauseMs = meanMs / 2 + (random.uint32() / 2 ** 32) * meanMs;
    this.time.clock.timer(pauseMs, () => {
      const ended = (): void => this.#write(client, random, meanMs);
      client.put("a", "1").then(ended, () => {
        this.failed++;
        ended();
      });
    });
  }
}

const OUTAGES = [
  { fault: "killed", clients: 50, pauseMs: 100 },
  { fault: "killed", clients: 500, pauseMs: 1000 },
  { fault: "paused", clients: 500, pauseMs: 1000 },
  { fault: "without a quorum", clients: 500, pauseMs: 1000 },
];

test.each(process.env["TESTS"] === "release" ? OUTAGES : OUTAGES.slice(0, 2))(
  "after all nodes were $fault for 30 s, $clients clients cause at most 1.5 times the normal load",
  async ({ fault, ...load }) => {
    const crowd = new Crowd();
    const { cluster, time } = crowd;
    await crowd.start(load);
    const normal = mean(await crowd.messagesFor(5_000));
    if (fault === "killed") cluster.kill(N1, N2, N3);
    else if (fault === "paused") cluster.set({ kind: "paused" });
    else cluster.set({ kind: "rejects-requests", code: "NO_QUORUM", retryable: true });
    await time.pass(30_000);

    cluster.start(N1, N2, N3);
    cluster.set({ kind: "healthy" });
    crowd.slowDown();
    const after = await crowd.messagesFor(10_000);
    const { failed } = crowd;
    await time.pass(1_000);

    expect(crowd.failed).toBe(failed);
    expect(Math.max(...after)).toBeLessThanOrEqual(1.5 * normal);
  },
);

test("when all nodes slow down, the probes of 100 quiet clients do not double the load", async () => {
  const crowd = new Crowd();
  await crowd.start({ clients: 100, pauseMs: 1000 });
  const normal = mean(await crowd.messagesFor(5_000));

  crowd.slowDown();

  expect(mean(await crowd.messagesFor(15_000))).toBeLessThan(2 * normal);
});

function mean(counts: readonly number[]): number {
  return sum(counts) / counts.length;
}

function sum(counts: readonly number[]): number {
  return counts.reduce((total, count) => total + count, 0);
}
