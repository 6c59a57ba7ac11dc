import type { Millis } from "@holdfast/base";
import type { Dice } from "../dice.ts";

/**
 * Each job of `orders` is added and finished in a transaction with a key, and some kill their
 * worker. Those of `mail` are added alone and end with their handler, and some hang.
 */
export const QUEUES = ["orders", "mail"] as const;
export type QueueName = (typeof QUEUES)[number];

export const ATTEMPTS_MAX = 4;

/** The keys that record what has committed. The number of a job follows each prefix. */
export const JOB_KEYS = {
  all: "jobs/",
  added: "jobs/added/",
  /** Counts the commits of `finish`. */
  finished: "jobs/finished/",
  /** A handler's fenced writes. The token and the number of the write follow. */
  written: "jobs/written/",
} as const;

/** The payload of a job. */
export interface JobPlan {
  readonly number: number;
  readonly queue: QueueName;
  /**
   * A `brisk` job ends at once. `flaky` and `hanging` concern the first attempt. An `invalid`
   * payload fails the schema.
   */
  readonly behavior: "sound" | "brisk" | "flaky" | "hanging" | "failing" | "invalid" | "poison";
  readonly id?: string;
  readonly group?: string;
  readonly delayMs: Millis;
  /** Some payloads need a row of their own. */
  readonly padding: string;
}

export function isDoomed({ behavior }: JobPlan): boolean {
  return behavior === "failing" || behavior === "invalid" || behavior === "poison";
}

export function drawJob(dice: Dice, number: number, queue: QueueName): JobPlan {
  const trouble = queue === "orders" ? "poison" : "hanging";
  const rare = dice.pick(["flaky", "flaky", "flaky", "failing", "invalid", trouble] as const);
  return {
    number,
    queue,
    behavior: dice.chance(0.2) ? rare : "sound",
    ...((queue === "orders" || dice.chance(0.5)) && { id: `job-${number}` }),
    ...(dice.chance(0.5) && { group: `group-${dice.below(3)}` }),
    delayMs: dice.chance(0.2) ? dice.between(1, 8_000) : 0,
    padding: "p".repeat(dice.chance(0.1) ? 1_100 : 0),
  };
}

/** Workers prefetch after a series of such jobs. */
export function briskJob(number: number, queue: QueueName): JobPlan {
  return { number, queue, behavior: "brisk", id: `job-${number}`, delayMs: 0, padding: "" };
}
