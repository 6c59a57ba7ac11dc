import { HoldfastError, type Millis } from "@holdfast/base";
import type { HistoryRecorder } from "@holdfast/checker";
import {
  CLIENT_LIMITS,
  Holdfast,
  SessionClient,
  type SessionTransport,
  type WatchTransport,
} from "@holdfast/client/core";
import type { Dice } from "../dice.ts";
import type { UniqueWrites } from "../invariants/unique-writes.ts";
import type { Machine } from "../machine/machine.ts";
import type { ProcessTime } from "../machine/process-time.ts";
import type { Marks } from "../marks.ts";
import type { WorkloadPlan } from "../plan/workload-plan.ts";
import type { Timeline } from "../timeline.ts";
import type { SessionWire } from "../wire/session-wire.ts";
import type { UnaryWire } from "../wire/unary-wire.ts";
import type { WatchWire } from "../wire/watch-wire.ts";

/** What all kinds of clients in a run share. */
export interface Workload {
  readonly plan: WorkloadPlan;
  readonly timeline: Timeline;
  readonly marks: Marks;
  readonly machines: readonly Machine[];
  /** The client addresses of the machines. */
  readonly addresses: readonly string[];
  readonly wire: SessionWire;
  readonly watchWire: WatchWire;
  readonly unary: UnaryWire;
  /** Records all calls for shared keys. */
  readonly history: HistoryRecorder;
  readonly uniqueWrites: UniqueWrites;
  note(kind: string, client: number, subject?: unknown): void;
  failed(failure: unknown): void;
}

/** Longer than any run. */
const OPENING_MS = 3_600_000;

/** Creates an SDK client with simulated time and network. */
export function connectClient(
  workload: Workload,
  dice: Dice,
  time: ProcessTime,
  timeoutMs: Millis,
  {
    wire,
    watchWire,
  }: { readonly wire: SessionTransport; readonly watchWire: WatchTransport } = workload,
): Holdfast {
  const { addresses, failed } = workload;
  const { random } = dice;
  const limits = CLIENT_LIMITS;
  const session = new SessionClient(
    { clock: time, eventLoop: time, random, transport: wire },
    { addresses: dice.shuffled(addresses), limits },
  );
  session.open({ timeoutMs: OPENING_MS }).catch((failure: unknown) => {
    // The client was closed before it reached a node.
    if (!(failure instanceof HoldfastError && failure.code === "CLOSED")) failed(failure);
  });
  const admin = { status: () => Promise.reject(new Error("the simulation does not use it")) };
  const watching = { deps: { transport: watchWire, clock: time, random }, limits };
  return new Holdfast(session, admin, { timeoutMs, watching });
}
