import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { z } from "zod";
import { CHANGE_CATALOGUE, RELEASE_NAME } from "../src/change-catalogue.ts";
import { HELLO } from "../src/group-network.ts";
import { CHANGE_GROUP, HAS_AUTH, LIST_STORES } from "../src/group-requests.ts";
import { PROBE } from "../src/probe.ts";
import { FORCE, SURVEY } from "../src/recovery/recovery-requests.ts";
import { AUTH_ENABLED, REPORT, START_PROGRESS } from "../src/reports.ts";

test("the names and fields of the reports and requests about keyspaces never change", async () => {
  const lines = [
    CHANGE_CATALOGUE,
    HELLO,
    CHANGE_GROUP,
    LIST_STORES,
    REPORT,
    AUTH_ENABLED,
    RELEASE_NAME,
    START_PROGRESS,
    SURVEY,
    FORCE,
    PROBE,
    HAS_AUTH,
  ].flatMap((declared) =>
    Object.entries(declared).flatMap(([part, schema]) => {
      if (!(schema instanceof z.ZodType)) return [];
      const { $schema: _, ...shape } = z.toJSONSchema(schema, {
        io: "input",
        unrepresentable: "any",
      });
      return `${declared.name} ${part} ${JSON.stringify(shape)}\n`;
    }),
  );

  // The second file has the new shapes, and those that have gained optional fields or variants.
  const first = readFileSync(new URL("golden/requests-1.txt", import.meta.url), "utf8");
  const extended = lines.filter((line) => !first.includes(line));
  await expect(extended.join("")).toMatchFileSnapshot("golden/requests-2.txt");
  expect(shapesOf(lines.join(""))).toMatchObject(shapesOf(first));
});

/** Turns lists of variants into objects, so that `toMatchObject` allows further ones. */
function shapesOf(text: string): object {
  return Object.fromEntries(
    [...text.matchAll(/^(\S+ \S+) (.*)$/gm)].map(([, name, json = ""]) => [
      name,
      JSON.parse(json, (key, value) => (key === "anyOf" ? { ...value } : value)),
    ]),
  );
}
