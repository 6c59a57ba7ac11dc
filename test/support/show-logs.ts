// Vitest runs this file before each test file. It adds the last output of processes to the error of
// a failed test.
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { Subprocess } from "@holdfast/testkit";
import { afterAll, beforeEach } from "vitest";

const CHANNEL = "holdfast:subprocess";
/** Of the processes that have ended, the error shows only the last ones. */
const ENDED_MAX = 7;

/** The processes that have run during the current test. A restart replaces the former process. */
const processes = new Map<string, Subprocess>();

function remember(message: unknown): void {
  const started = message as Subprocess;
  processes.delete(started.name);
  processes.set(started.name, started);
}

subscribe(CHANNEL, remember);
afterAll(() => void unsubscribe(CHANNEL, remember));

beforeEach(({ onTestFailed }) => {
  for (const { name, isRunning } of processes.values()) if (!isRunning) processes.delete(name);
  onTestFailed(({ task }) => {
    const [error] = task.result?.errors ?? [];
    if (error === undefined) return;
    const all = [...processes.values()];
    const ended = all.filter(({ isRunning }) => !isRunning).slice(-ENDED_MAX);
    for (const one of all.filter((one) => one.isRunning || ended.includes(one)))
      error.message += `\n--- ${one.name}${one.isRunning ? "" : " (ended)"}\n${one.lastLines}`;
  });
});
