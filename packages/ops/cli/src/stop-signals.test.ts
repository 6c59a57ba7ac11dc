import { expect, test } from "vitest";
import { signalHandler } from "./stop-signals.ts";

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
