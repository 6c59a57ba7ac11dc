import { SeededRandom } from "@holdfast/base";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { CLIENT_LIMITS } from "../../src/core/base/client-limits.ts";
import type { RequestError } from "../../src/core/base/request-error.ts";
import { SessionClient } from "../../src/core/connection/session-client.ts";
import { Holdfast } from "../../src/core/holdfast.ts";
import { ManualTime } from "../manual-time.ts";
import { MemoryCluster } from "../memory-cluster.ts";

const NODES = ["n1:1", "n2:1", "n3:1"] as const;
const node = fc.constantFrom(...NODES);
/** Often all nodes: the client avoids a single faulty one. */
const nodes = fc.constantFrom(NODES, NODES, ...NODES.map((one) => [one]));

/** One step of a run. */
const step = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      kind: fc.constant("write" as const),
      timeoutMs: fc.integer({ min: 1, max: 3000 }),
    }),
  },
  {
    weight: 4,
    arbitrary: fc.record({
      kind: fc.constant("pass" as const),
      ms: fc.integer({ min: 0, max: 400 }),
    }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant("break" as const) }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant("kill" as const), node }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant("start" as const), node }) },
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constant("behavior" as const),
      nodes,
      behavior: fc.oneof(
        fc.constant({ kind: "healthy" as const }),
        fc.constant({ kind: "silent" as const }),
        fc.constant({ kind: "without-quorum" as const }),
        fc.constant({ kind: "cannot-decode" as const }),
        fc.constant({ kind: "paused" as const }),
        fc.constantFrom("NO_LEADER", "OVERLOADED", "STOPPED").map((code) => ({
          kind: "rejects-requests" as const,
          code,
          retryable: true,
        })),
      ),
    }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant("expire" as const) }) },
);

type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;
type WriteOutcome = "pending" | "done" | RequestError["outcome"];

/** A client under faults, and the outcomes of its writes. Write n puts the key `kn` once. */
class Trial {
  readonly time = new ManualTime();
  readonly cluster: MemoryCluster = new MemoryCluster(this.time, NODES);
  readonly fates: WriteOutcome[] = [];
  readonly #client: Holdfast;
  readonly #session: SessionClient;

  constructor(seed: number) {
    const { clock, eventLoop } = this.time;
    this.#session = new SessionClient(
      { clock, eventLoop, random: new SeededRandom(seed), transport: this.cluster },
      { addresses: NODES, limits: CLIENT_LIMITS },
    );
    const nodes = { status: () => Promise.reject(new Error("status is not used in this test")) };
    this.#client = new Holdfast(this.#session, nodes, { timeoutMs: 5000 });
  }

  async open(): Promise<void> {
    const opened = this.#session.open({ timeoutMs: 5000 });
    await this.time.settle();
    await opened;
  }

  async take(next: Step): Promise<void> {
    switch (next.kind) {
      case "write":
        this.#write(next.timeoutMs);
        break;
      case "pass":
        await this.time.pass(next.ms);
        break;
      case "break":
        this.cluster.breakStreams();
        break;
      case "kill":
        this.cluster.kill(next.node);
        break;
      case "start":
        this.cluster.start(next.node);
        break;
      case "behavior":
        this.cluster.set(next.behavior, next.nodes);
        break;
      case "expire":
        this.cluster.machine.expireSessions();
        break;
    }
  }

  async heal(): Promise<void> {
    this.cluster.start(...NODES);
    this.cluster.set({ kind: "healthy" });
    await this.time.pass(10_000);
  }

  versionOf(write: number): number {
    return this.cluster.machine.versionOf(`k${write}`);
  }

  #write(timeoutMs: number): void {
    const at = this.fates.push("pending") - 1;
    this.#client.put(`k${at}`, "v", { timeoutMs }).then(
      () => {
        this.fates[at] = "done";
      },
      (error: RequestError) => {
        this.fates[at] = error.outcome;
      },
    );
  }
}

test("under any faults, each write is applied at most once, and its reported outcome is accurate", async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 60 }), fc.nat(), async (steps, seed) => {
      const trial = new Trial(seed);
      await trial.open();

      for (const next of steps) await trial.take(next);
      await trial.heal();

      for (const [at, fate] of trial.fates.entries()) {
        expect(fate).not.toBe("pending");
        const allowed = fate === "done" ? [1] : fate === "not-applied" ? [0] : [0, 1];
        expect(allowed).toContain(trial.versionOf(at));
      }
    }),
    { numRuns: 500 },
  );
}, 30_000);
