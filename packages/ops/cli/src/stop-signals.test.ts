import { STOP_MESSAGE } from "@holdfast/base/node";
import { expect, test } from "vitest";
import { listenForStopSignal, signalHandler } from "./stop-signals.ts";

test("a copy of the signal that npm forwards does not end the process at once", () => {
  const done: string[] = [];
  let now = 5_000;
  const handle = signalHandler(
    { stop: (signal) => done.push(`stop by ${signal}`), force: () => done.push("force") },
    () => now,
  );

  handle("SIGINT");
  handle("SIGINT");
  now += 999;
  handle("SIGTERM");
  expect(done).toEqual(["stop by SIGINT"]);

  now += 1;
  handle("SIGINT");
  expect(done).toEqual(["stop by SIGINT", "force"]);
});

test("a wait that is too long for one timer outlasts a short one", async () => {
  using stop = listenForStopSignal();

  const long = stop.within(2 ** 32);
  const short = stop.within(20).then(() => "short");

  expect(await Promise.race([long, short])).toBe("short");
  process.emit("message", STOP_MESSAGE, undefined);
  expect(await long).toBe(true);
});
