import { RateLimiter } from "@holdfast/base";
import { StateCorruptError } from "@holdfast/storage";
import { expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { testContext } from "../../test/test-context.ts";
import { TABLE_CHECK_BYTES_PER_SECOND, TABLE_CHECK_PAUSE_MS, TableCheck } from "./table-check.ts";

type Pace = (bytes: number) => Promise<void>;

function checkOf(verify: (pace: Pace) => Promise<void>) {
  const time = new ManualTime();
  const failures: unknown[] = [];
  const engine = { verify };
  const check = new TableCheck(
    testContext({ clock: time, fail: (failure) => failures.push(failure) }),
    () => engine,
    new RateLimiter(time, TABLE_CHECK_BYTES_PER_SECOND),
  );
  check.start();
  return { time, failures, check };
}

test("tables are verified repeatedly, at a limited speed", async () => {
  let steps = 0;
  const { time, check } = checkOf(async (pace) => {
    for (let step = 0; step < 10; step++) {
      await pace(TABLE_CHECK_BYTES_PER_SECOND);
      steps++;
    }
  });

  await time.advance(TABLE_CHECK_PAUSE_MS + 5_000);
  expect(steps).toBe(5);
  await time.advance(5_000 + TABLE_CHECK_PAUSE_MS + 3_000);
  expect(steps).toBe(13);

  check.stop();
  await time.advance(60_000);
  expect(steps).toBe(14);
});

test("corruption stops the member; after another failure the check is repeated", async () => {
  const outcomes = [new Error("EIO"), new StateCorruptError("state.1", { cause: "rot" })];
  const { time, failures } = checkOf(() => Promise.reject(outcomes.shift()));

  await time.advance(TABLE_CHECK_PAUSE_MS);
  expect(failures).toEqual([]);
  await time.advance(TABLE_CHECK_PAUSE_MS);

  expect(failures).toMatchObject([{ code: "STATE_DAMAGED" }]);
  expect(outcomes).toEqual([]);
});
