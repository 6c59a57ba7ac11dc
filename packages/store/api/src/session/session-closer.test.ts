import { type Cancel, type Clock, type Millis, silentLogger } from "@holdfast/base";
import type { Operation, OperationResult } from "@holdfast/protocol/commands";
import { OverloadedError } from "@holdfast/replica";
import { expect, test } from "vitest";
import { SessionCloser } from "./session-closer.ts";

/** A clock whose timers are fired by the test, and the proposals of the closer. */
class Fixture implements Clock {
  readonly ended: number[] = [];
  rejects = false;
  readonly closer: SessionCloser = new SessionCloser(
    { propose: (operation) => this.#propose(operation) },
    this,
    silentLogger,
    10,
  );
  #timers: (() => void)[] = [];

  now(): Millis {
    return 0;
  }

  timer(_delayMs: Millis, fire: () => void): Cancel {
    this.#timers.push(fire);
    return () => {
      this.#timers = this.#timers.filter((other) => other !== fire);
    };
  }

  /** Fires the next timer. Returns whether there was one. */
  async round(): Promise<boolean> {
    const [fire] = this.#timers.splice(0, 1);
    fire?.();
    await new Promise(setImmediate);
    return fire !== undefined;
  }

  async #propose(operation: Operation): Promise<OperationResult> {
    if (operation.kind !== "session-expire") throw new Error(`proposed ${operation.kind}`);
    if (this.rejects) throw new OverloadedError("too many proposals");
    this.ended.push(operation.sessions.length);
    return { kind: "session-expire", revision: 1 };
  }
}

function sessions(count: number): readonly Uint8Array[] {
  return Array.from({ length: count }, (_, at) => new Uint8Array(16).fill(at));
}

test("closed sessions end after two rounds, 256 per operation", async () => {
  const fixture = new Fixture();
  for (const session of sessions(300)) fixture.closer.add(session);

  await fixture.round();
  fixture.closer.add(new Uint8Array(16));
  expect(fixture.ended).toEqual([]);
  await fixture.round();
  expect(fixture.ended).toEqual([256, 44]);
  await fixture.round();

  expect(fixture.ended).toEqual([256, 44, 1]);
  expect(await fixture.round()).toBe(false);
});

test("sessions whose end was rejected wait again", async () => {
  const fixture = new Fixture();
  fixture.rejects = true;
  for (const session of sessions(300)) fixture.closer.add(session);
  await fixture.round();
  await fixture.round();

  fixture.rejects = false;
  await fixture.round();
  await fixture.round();

  expect(fixture.ended).toEqual([256, 44]);
});

test("a node that stops ends all waiting sessions at once, and accepts no more", async () => {
  const fixture = new Fixture();
  fixture.closer.add(new Uint8Array(16));
  await fixture.round();
  fixture.closer.add(new Uint8Array(16));

  fixture.closer.stop();
  fixture.closer.add(new Uint8Array(16));
  fixture.closer.stop();

  expect(await fixture.round()).toBe(false);
  expect(fixture.ended).toEqual([2]);
});

test("the number of waiting sessions is limited", async () => {
  const fixture = new Fixture();
  for (let at = 0; at < 65_540; at++) fixture.closer.add(new Uint8Array(16));
  await fixture.round();
  await fixture.round();

  expect(fixture.ended.reduce((sum, count) => sum + count, 0)).toBe(65_536);
});
