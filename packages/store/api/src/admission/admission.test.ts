import type { Clock, Priority } from "@holdfast/base";
import { expect, test } from "vitest";
import { Admission } from "./admission.ts";
import { ADMISSION_LIMITS, type AdmissionLimits } from "./admission-limits.ts";

/** An admission with requests that the test answers. */
class Busy {
  nowMs = 0;
  term = 1;
  readonly admission: Admission;
  readonly served: string[] = [];
  readonly rejected: string[] = [];
  #responses: (() => void)[] = [];

  constructor(limits: Partial<AdmissionLimits> = {}) {
    const clock: Clock = { now: () => this.nowMs, timer: () => () => undefined };
    const given = {
      ...ADMISSION_LIMITS,
      waitMs: 1_000,
      burst: 1,
      inFlightMax: 1,
      ...limits,
    };
    this.admission = new Admission(
      { clock, status: () => ({ term: this.term, role: "follower" }) },
      given,
    );
  }

  ask(
    client: string,
    { signal = { aborted: false }, timeoutMs = 5_000, priority = "normal" as Priority } = {},
  ): void {
    const terms = { deadline: this.nowMs + timeoutMs, bytes: 1 };
    const work = (): Promise<void> => {
      this.served.push(client);
      return new Promise((resolve) => this.#responses.push(resolve));
    };
    this.admission.run({ client, priority, signal }, terms, work).catch(({ code, outcome }) => {
      this.rejected.push(`${client} ${code} ${outcome}`);
    });
  }

  /** Advances the clock, and answers the oldest request in progress. */
  async answer(afterMs = 1): Promise<void> {
    this.nowMs += afterMs;
    this.#responses.shift()?.();
    await new Promise(setImmediate);
  }

  async respondToAll(afterMs = 1): Promise<void> {
    while (this.#responses.length > 0) await this.answer(afterMs);
  }
}

test("a client with few requests is served next, however many requests of another client wait", async () => {
  const busy = new Busy();
  for (let at = 0; at < 50; at++) busy.ask("flood");
  await busy.answer();
  busy.ask("quiet");
  await busy.answer();

  expect(busy.served).toEqual(["flood", "flood", "quiet"]);
});

test("clients that flood the node are served in turn", async () => {
  const busy = new Busy();
  for (const client of ["a", "a", "a", "a", "b", "b", "c"]) busy.ask(client);

  await busy.respondToAll();

  expect(busy.served).toEqual(["a", "a", "b", "c", "a", "b", "a"]);
});

test("requests that would wait too long are rejected, and a new client takes the slot of a recently served one", async () => {
  const busy = new Busy();
  const clients = Array.from({ length: 20 }, (_, at) => `client ${at}`);
  // Each request takes 100 ms, so ten can wait for a second.
  for (const some of [clients.slice(0, 10), clients.slice(10)]) {
    for (const client of ["first", ...some]) busy.ask(client);
    await busy.respondToAll(100);
  }

  for (const client of clients.slice(0, 11)) busy.ask(client);
  expect(busy.admission.waiting("normal")).toBe(10);

  expect(busy.admission.rejects("client 19", "normal")).toBe(true);
  busy.ask("client 19");
  expect(busy.admission.rejects("new", "normal")).toBe(false);
  busy.ask("new");
  await busy.answer();

  expect(busy.rejected).toEqual([
    "client 19 OVERLOADED not-applied",
    "client 10 OVERLOADED not-applied",
  ]);
  expect(busy.served.at(-1)).toBe("new");
});

test("a request that was cancelled or has too little time left is never served", async () => {
  const busy = new Busy();
  const signal = { aborted: false };
  busy.ask("first");
  busy.ask("gone", { signal });
  busy.ask("hasty", { timeoutMs: 50 });
  busy.ask("patient");
  signal.aborted = true;

  await busy.answer(100);

  expect(busy.served).toEqual(["first", "patient"]);
  expect(busy.rejected).toEqual(["gone ABORTED not-applied", "hasty OVERLOADED not-applied"]);
});

test("a client that is alone may use all slots", () => {
  const busy = new Busy({ burst: 100, waitMs: 1 });

  for (let at = 0; at < 102; at++) busy.ask("alone");

  expect(busy.admission.waiting("normal")).toBe(100);
});

test("requests of a higher priority are served first and rejected last", async () => {
  const busy = new Busy({ waitMs: 300 });
  busy.ask("first", { priority: "critical" });
  for (const priority of ["background", "normal", "critical"] as const)
    busy.ask(priority, { priority });

  expect(busy.admission.rejects("new", "background")).toBe(true);
  expect(busy.admission.hasRejected("critical", "normal")).toBe(false);
  busy.ask("critical 2", { priority: "critical" });
  busy.ask("critical 3", { priority: "critical" });
  busy.ask("critical 4", { priority: "critical" });
  expect(busy.admission.hasRejected("critical")).toBe(true);
  await busy.respondToAll();

  expect(busy.served).toEqual(["first", "critical", "critical 2", "critical 3"]);
  expect(busy.rejected).toEqual([
    "background OVERLOADED not-applied",
    "normal OVERLOADED not-applied",
    "critical 4 OVERLOADED not-applied",
  ]);
  busy.nowMs += 11_000;
  expect(busy.admission.hasRejected("critical", "normal", "background")).toBe(false);
});

test("clients of one priority take turns, also if one of them floods the node with critical requests", async () => {
  const busy = new Busy({ burst: 10 });
  for (const client of ["a", "a", "a", "a", "b"]) busy.ask(client, { priority: "critical" });

  await busy.respondToAll();

  expect(busy.served).toEqual(["a", "a", "b", "a", "a"]);
});

test("a critical request displaces large background requests", async () => {
  const busy = new Busy({ burst: 10, waitingBytesMax: 2 });
  busy.ask("first", { priority: "critical" });
  for (const client of ["a", "b", "c"]) busy.ask(client, { priority: "background" });
  busy.ask("critical", { priority: "critical" });

  await busy.respondToAll();

  expect(busy.served).toEqual(["first", "critical", "a"]);
});

test("a critical request is served at once while other requests take all slots, but not any number of them", () => {
  const busy = new Busy();
  for (const client of ["a", "b"]) busy.ask(client);

  for (const client of ["c", "d"]) busy.ask(client, { priority: "critical" });

  expect(busy.served).toEqual(["a", "c"]);
});

test("a slow node rejects no request of a burst whose deadlines it can meet", async () => {
  const busy = new Busy({ ...ADMISSION_LIMITS, inFlightMax: 1 });

  for (let at = 0; at < 1_000; at++) busy.ask(`client ${at % 100}`, { timeoutMs: 7_000 });
  await busy.respondToAll(6);

  expect(busy.served).toHaveLength(1_000);
});

test("the queue is short after requests have missed their deadlines, until the overload has ended", async () => {
  const busy = new Busy({ ...ADMISSION_LIMITS, inFlightMax: 1 });
  const placesInBurst = async (): Promise<number> => {
    for (let at = 0; at <= 200; at++) busy.ask("flood");
    const slots = busy.admission.waiting("normal");
    await busy.respondToAll(100);
    return slots;
  };

  expect([await placesInBurst(), await placesInBurst()]).toEqual([200, 5]);
  busy.nowMs += 10_000;
  expect(await placesInBurst()).toBe(200);
});

test("a stall rejects no request, neither during it nor after it", async () => {
  const busy = new Busy({ inFlightMax: 16_384, burst: 16_384 });
  for (let at = 0; at < 150; at++) {
    if (at === 30) busy.admission.setStalled(true);
    busy.ask("writer", { timeoutMs: 7_000 });
    busy.nowMs += 40;
  }
  busy.admission.setStalled(false);
  await busy.respondToAll();
  for (let at = 0; at < 100; at++) busy.ask("writer", { timeoutMs: 1_000 });
  await busy.respondToAll();

  expect([busy.served.length, busy.rejected]).toEqual([250, []]);
});
