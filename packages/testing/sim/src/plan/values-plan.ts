import type { Dice } from "../dice.ts";
import type { Plan } from "./plan.ts";

/** Gives a plan value files that are so small that its clients fill and empty many. */
export function withValueFiles(plan: Plan, dice: Dice): Plan {
  const fileBytes = dice.pick([600, 4_000, 20_000]);
  return {
    ...plan,
    values: {
      valueBytesMin: dice.pick([32, 32, 100]),
      fileBytes,
      stepBytes: dice.pick([200, 8_000]),
      garbageBytes: fileBytes / 2,
      collectionDelayMs: dice.pick([10, 1_000]),
    },
  };
}
