import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { checkEnvironment } from "./environment.ts";

const PACKAGES = fileURLToPath(new URL("../../../", import.meta.url));
/** A constant that the bundler sets, not a variable. */
const NO_VARIABLE = "HOLDFAST_BUILD";

test("a node starts with every variable that a part of Holdfast reads or sets", () => {
  const names = ["ops/cli", "client", "store/server", "testing/sim"]
    .flatMap((name) =>
      readdirSync(`${PACKAGES}${name}/src`, { recursive: true }).map(
        (file) => `${name}/src/${file}`,
      ),
    )
    .filter((file) => file.endsWith(".ts") && !file.endsWith(".test.ts"))
    .flatMap(
      (file) => readFileSync(`${PACKAGES}${file}`, "utf8").match(/\bHOLDFAST_[A-Z_]+/g) ?? [],
    );
  const variables = new Set(names.filter((name) => name !== NO_VARIABLE));

  expect(variables.size).toBeGreaterThan(10);
  expect(() =>
    checkEnvironment(Object.fromEntries([...variables].map((name) => [name, "1"]))),
  ).not.toThrow();
});
