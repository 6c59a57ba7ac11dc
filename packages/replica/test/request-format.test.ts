import { expect, test } from "vitest";
import { z } from "zod";
import { HASHES, VERDICT } from "../src/corruption-check.ts";
import { LEASE_TIMES } from "../src/leases/time-to-live-requests.ts";
import { LEADER_REQUEST } from "../src/membership/leader-request.ts";

test("the names and fields of the requests between members never change", async () => {
  const lines = [HASHES, VERDICT, LEASE_TIMES, LEADER_REQUEST].flatMap((declared) =>
    Object.entries(declared).flatMap(([part, schema]) => {
      if (!(schema instanceof z.ZodType)) return [];
      const { $schema: _, ...shape } = z.toJSONSchema(schema, {
        io: "input",
        unrepresentable: "any",
      });
      return `${declared.name} ${part} ${JSON.stringify(shape)}\n`;
    }),
  );

  await expect(lines.join("")).toMatchFileSnapshot("golden/requests-1.txt");
});
