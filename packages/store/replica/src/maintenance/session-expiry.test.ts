import { FIRST_GROUP, silentLogger } from "@holdfast/base";
import {
  encodeBatch,
  type Operation,
  type SessionExpireOperation,
} from "@holdfast/protocol/commands";
import { StateMachine } from "@holdfast/state-machine";
import { MemoryEngine, StateStore } from "@holdfast/storage";
import { expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { testContext } from "../../test/test-context.ts";
import { PrefetchedRows } from "../apply/prefetched-rows.ts";
import { runSteps } from "../apply/run-steps.ts";
import { TimeSlicer } from "../apply/time-slicer.ts";
import { EXPIRE_MAX, SessionExpiry } from "./session-expiry.ts";

const IDLE_MS = 3_600_000;
/** The interval at which the tests open sessions. */
const CHECK_MS = IDLE_MS / 16;
const OWN = new Uint8Array(16).fill(255);

/** A leader with a state machine. Proposals are applied at once, unless they are held. */
class Fixture {
  readonly time = new ManualTime();
  readonly entries: number[] = [];
  readonly machine: StateMachine;
  readonly expiry: SessionExpiry;
  isLeader = true;
  /** Proposals are applied when this resolves. */
  held: Promise<void> = Promise.resolve();
  readonly #rows: PrefetchedRows;
  readonly #slices = new TimeSlicer(this.time, this.time, 5);
  #sessions = 0;
  #sequence = 2;

  private constructor() {
    const engine = new MemoryEngine();
    const store = StateStore.open({ engine, clock: this.time, logger: silentLogger });
    this.#rows = new PrefetchedRows(store);
    this.machine = new StateMachine({ group: FIRST_GROUP, writer: this.#rows });
    this.expiry = new SessionExpiry(
      testContext({ clock: this.time, options: { sessionIdleMs: IDLE_MS } }),
      this,
      this,
      {
        propose: async (operation) => {
          this.entries.push((operation as SessionExpireOperation).sessions.length);
          await this.held;
          return await this.#apply(OWN, this.#sequence++, operation);
        },
      },
    );
    this.expiry.start();
  }

  static async opened(): Promise<Fixture> {
    const fixture = new Fixture();
    await fixture.time.until(
      Promise.resolve(runSteps(fixture.machine.open(), fixture.#rows, fixture.#slices)),
    );
    await fixture.time.until(fixture.#apply(OWN, 1, { kind: "session-open" }));
    return fixture;
  }

  get applied(): number {
    return this.machine.applied.index;
  }

  /** Opens a session for each of `count` clients. */
  async clients(count: number): Promise<void> {
    for (let client = 0; client < count; client++) {
      const id = new Uint8Array(16);
      new DataView(id.buffer).setUint32(0, ++this.#sessions);
      await this.time.until(this.#apply(id, 1, { kind: "session-open" }));
    }
  }

  async #apply(session: Uint8Array, firstSequence: number, operation: Operation) {
    const batch = { session, firstSequence, ackedBelow: firstSequence, operations: [operation] };
    const index = this.machine.applied.index + 1;
    const steps = this.machine.apply({ index, term: 1, payload: encodeBatch(batch) });
    const applying = Promise.resolve(runSteps(steps, this.#rows, this.#slices));
    const [result] = await applying;
    if (result === undefined) throw new Error("an operation has a result");
    return result;
  }
}

test("however many sessions clients open, only those of little more than the last hour remain", async () => {
  const fixture = await Fixture.opened();
  // About two per second, like a script that runs the command in a loop.
  const perCheck = 2 * EXPIRE_MAX;

  for (let check = 0; check < 40; check++) {
    await fixture.clients(perCheck);
    await fixture.time.advance(CHECK_MS);
  }

  const perHour = 16 * perCheck;
  expect(fixture.machine.sessionCount).toBeGreaterThan(perHour - perCheck);
  expect(fixture.machine.sessionCount).toBeLessThan(1.2 * perHour);
  expect(Math.max(...fixture.entries)).toBe(EXPIRE_MAX);
});

test("a member that no longer leads ends no sessions", async () => {
  const fixture = await Fixture.opened();
  await fixture.clients(3 * EXPIRE_MAX);
  fixture.isLeader = false;
  await fixture.time.advance(2 * IDLE_MS);

  expect(fixture.entries).toEqual([]);

  fixture.isLeader = true;
  await fixture.time.advance(CHECK_MS);
  expect(fixture.entries).toEqual([EXPIRE_MAX, EXPIRE_MAX, EXPIRE_MAX, 1]);
});

test("one entry is proposed at a time, and none after a stop", async () => {
  const fixture = await Fixture.opened();
  await fixture.clients(3 * EXPIRE_MAX);
  let release: () => void = () => undefined;
  fixture.held = new Promise((resolve) => {
    release = resolve;
  });
  await fixture.time.advance(2 * IDLE_MS);
  expect(fixture.entries).toEqual([EXPIRE_MAX]);

  fixture.expiry.stop();
  release();
  await fixture.time.advance(2 * IDLE_MS);

  expect(fixture.entries).toEqual([EXPIRE_MAX]);
});
