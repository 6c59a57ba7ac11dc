import { type Clock, type Priority, SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { Admission } from "../src/admission/admission.ts";

const TICK_MS = 10;
const DEADLINE_MS = 5_000;
/**
 * The random pause of the connection after a rejection
 * (packages/shared/grpc-http2/src/client-connection.ts), in ms.
 */
const PAUSE_MS = 250;

/** A client that sends requests at random times. */
interface Client {
  readonly name: string;
  readonly perSecond: number;
  readonly priority?: Priority;
  /** When it connects, in ms. */
  readonly from?: number;
}

interface Results {
  answered: number;
  failed: number;
  /**
   * Requests that the node accepted, and rejected later because others went first. They are also
   * failed.
   */
  replaced: number;
  readonly tookMs: number[];
}

/**
 * Sends requests to a new node that can serve `perSecond`. Returns the results by the names of the
 * clients.
 */
async function serve(
  perSecond: number,
  seconds: number,
  clients: readonly Client[],
): Promise<ReadonlyMap<string, Results>> {
  let nowMs = 0;
  const random = new SeededRandom(1);
  const share = () => (random.uint32() + 1) / 2 ** 32;
  const clock: Clock = { now: () => nowMs, timer: () => () => undefined };
  const admission = new Admission({ clock, status: () => ({ term: 1, role: "follower" }) });
  const inFlight: (() => void)[] = [];
  const results = new Map<string, Results>();
  const pauseAfter = (client: Client) => (-Math.log(share()) * 1_000) / client.perSecond;
  const senders = clients.map((client) => {
    const result: Results = { answered: 0, failed: 0, replaced: 0, tookMs: [] };
    results.set(client.name, result);
    return { client, result, next: (client.from ?? 0) + pauseAfter(client), pausedUntil: 0 };
  });

  const ask = ({ name, priority = "normal" }: Client, result: Results, since: number): boolean => {
    const deadline = since + DEADLINE_MS;
    if (admission.rejects(name, priority)) {
      result.failed++;
      return false;
    }
    const caller = { client: name, priority, signal: { aborted: false } };
    const work = () => new Promise<void>((resolve) => inFlight.push(resolve));
    admission.run(caller, { deadline, bytes: 100 }, work).then(
      () => {
        if (nowMs > deadline) result.failed++;
        else result.answered++;
        result.tookMs.push(nowMs - since);
      },
      () => {
        result.failed++;
        result.replaced++;
      },
    );
    return true;
  };
  for (; nowMs < seconds * 1_000; nowMs += TICK_MS) {
    for (const sender of senders) {
      if (sender.pausedUntil > nowMs) continue;
      let isRejected = false;
      for (; sender.next <= nowMs; sender.next += pauseAfter(sender.client)) {
        isRejected = !ask(sender.client, sender.result, sender.next) || isRejected;
      }
      if (isRejected) sender.pausedUntil = nowMs + PAUSE_MS * (0.5 + share());
    }
    const servedBy = (ms: number) => Math.floor((ms * perSecond) / 1_000);
    const served = servedBy(nowMs + TICK_MS) - servedBy(nowMs);
    for (const answer of inFlight.splice(0, served)) answer();
    await new Promise(setImmediate);
  }
  return results;
}

const CLIENTS = 200;

/** Clients that send five times as many requests as the node can serve. */
function flood(perSecond: number, given: Partial<Client> = {}): readonly Client[] {
  return Array.from({ length: CLIENTS }, (_, at) => ({
    name: `client ${at}`,
    perSecond: (5 * perSecond) / CLIENTS,
    ...given,
  }));
}

function sum(
  results: readonly (Results | undefined)[],
  kind: "answered" | "failed" | "replaced",
): number {
  return results.reduce((total, result) => total + (result?.[kind] ?? 0), 0);
}

test.each([50, 215, 500, 2_000])(
  "a new node that can serve %i requests per second still does at five times the load, and rejects no client that sends half of its fair share",
  async (perSecond) => {
    const names = Array.from({ length: 10 }, (_, at) => `quiet ${at}`);
    const quiet = names.map((name) => ({ name, perSecond: perSecond / CLIENTS / 2 }));
    const results = await serve(perSecond, 40, [...flood(perSecond), ...quiet]);
    const all = [...results.values()];
    const tookMs = all.flatMap((result) => result.tookMs).sort((a, b) => a - b);

    expect(sum(all, "answered")).toBeGreaterThan(0.9 * 40 * perSecond);
    expect(tookMs[tookMs.length >> 1]).toBeLessThan(2_000);
    expect(
      sum(
        names.map((name) => results.get(name)),
        "failed",
      ),
    ).toBe(0);
  },
);

test("a client that connects to an overloaded node gets its fair share, no more, and clients rarely replace each other's requests", async () => {
  const late = { name: "late", perSecond: 10, from: 40_000 };
  const results = await serve(400, 60, [...flood(400), late]);

  const fair = (20 * 400) / (CLIENTS + 1);
  expect(results.get("late")?.answered).toBeGreaterThan(0.8 * fair);
  expect(results.get("late")?.answered).toBeLessThan(1.3 * fair);
  const all = [...results.values()];
  expect(sum(all, "replaced")).toBeLessThan(0.2 * sum(all, "answered"));
});

test("critical requests are answered soon while clients flood the node, and background ones are rejected", async () => {
  const critical = { name: "critical", perSecond: 50, priority: "critical" } as const;
  const background = { name: "background", perSecond: 5, priority: "background" } as const;
  const results = await serve(400, 20, [...flood(400), critical, background]);

  const { failed, tookMs = [] } = results.get("critical") ?? {};
  expect(failed).toBe(0);
  expect(Math.max(...tookMs)).toBeLessThan(1_000);
  expect(results.get("background")?.answered).toBeLessThan(10);
});
