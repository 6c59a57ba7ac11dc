import { type Logger, type MemberId, silentLogger } from "@holdfast/base";
import { expect, test } from "vitest";
import { ManualTime } from "../test/manual-time.ts";
import { TransitionLog } from "./transition-log.ts";

test("repeated elections without a response are logged once per term", () => {
  const logged: string[] = [];
  const logger = {
    ...silentLogger,
    info: ({ role, term }: Readonly<Record<string, unknown>>) =>
      void logged.push(`${role} ${term}`),
  };
  const log = new TransitionLog(new ManualTime(), logger);
  const campaign = { kind: "role", role: "pre-candidate", leader: undefined, reason: "" } as const;

  for (const term of [1, 1, 1, 2]) log.log({ ...campaign, term });
  log.log({ ...campaign, role: "follower", term: 2 });
  log.log({ ...campaign, role: "follower", term: 2, leader: 7 as MemberId });
  log.log({ ...campaign, term: 2 });

  expect(logged).toEqual([
    "pre-candidate 1",
    "pre-candidate 2",
    "follower 2",
    "follower 2",
    "pre-candidate 2",
  ]);
});

test("malformed messages are logged at once, then every ten seconds with their number", async () => {
  const time = new ManualTime();
  const logged: unknown[] = [];
  const logger = { warn: (fields: unknown) => logged.push(fields) } as unknown as Logger;
  const log = new TransitionLog(time, logger);
  const malformed = { kind: "malformed", from: 7 as MemberId, problem: "no order" } as const;

  for (let second = 0; second < 21; second++) {
    log.log({ ...malformed, message: "append-request" });
    await time.advance(1000);
  }

  expect(logged).toEqual(
    [1, 10, 10].map((count) => ({
      member: 7,
      message: "append-request",
      problem: "no order",
      count,
    })),
  );
});
