import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";

const SCRIPT = new URL("../../scripts/stable-spreads.mjs", import.meta.url).href;

/**
 * Rewrites a script as the build does, and returns what it evaluates to, as JSON. The script may
 * use V8's own functions.
 */
function evaluated(code: string, then = ""): string {
  const program = `
    const { withStableSpreads } = await import(${JSON.stringify(SCRIPT)});
    console.log(JSON.stringify((0, eval)(withStableSpreads(process.argv[1]) + process.argv[2])));`;
  const flags = ["--allow-natives-syntax", "--input-type=module", "-e", program];
  return execFileSync(process.execPath, [...flags, code, then], { encoding: "utf8" }).trim();
}

test("the rewrite changes neither values, nor texts, nor patterns", () => {
  const code = `
    const a = { x: 1, y: 2 };
    const { x, ...rest } = { ...{ ...a, z: 3 }, x: 4 };
    [x, rest, "{ ...a, b }", [...[1], 2]];`;

  expect(evaluated(code)).toBe('[4,{"y":2,"z":3},"{ ...a, b }",[1,2]]');
});

test("the objects of one literal have the same hidden class", () => {
  const code = `
    const make = (x) => ({ ...{ x }, added: 1 });
    for (let x = 0; x < 1000; x++) make(x);`;

  expect(evaluated(code, "%HaveSameMap(make(1), make(2))")).toBe("true");
});
