import { expect, test } from "vitest";
import { withLongNumbersAsText } from "./json-sequence.ts";
import { LongJson } from "./long-json.ts";

function parse(text: string): { readonly json: unknown; readonly steps: number } {
  const parsing = new LongJson(text).parse();
  for (let steps = 1; ; steps++) {
    const step = parsing.next();
    if (step.done === true) return { json: step.value, steps };
  }
}

function outcomeOf(parser: () => unknown): string {
  try {
    return JSON.stringify(parser());
  } catch (failure) {
    expect(failure).toBeInstanceOf(SyntaxError);
    return "refused";
  }
}

const SAMPLE =
  ' {"a":[1,-2.5e3,true,null,[],{}],\n"__proto__":{"b":"\\u00e4\\"\\\\ü"},"":false,"c":1,"c":[9223372036854775807]} ';

test("accepts and refuses the same as JSON.parse, for each change of one character", () => {
  for (let at = 0; at < SAMPLE.length; at++) {
    for (const other of ["", ...'{}[]",:\\ \n\0u1-.ex']) {
      for (const rest of [at, at + 1]) {
        const text = SAMPLE.slice(0, at) + other + SAMPLE.slice(rest);
        const expected = outcomeOf(() => {
          JSON.parse(text);
          return JSON.parse(withLongNumbersAsText(text));
        });

        expect(
          outcomeOf(() => parse(text).json),
          text,
        ).toBe(expected);
      }
    }
  }
});

test.each([
  ["values", Array.from({ length: 20_000 }, (_, at) => at)],
  ["characters", "x".repeat(2_000_000)],
  ["escapes", '"\u0001😀'.repeat(200_000)],
])("parses many %s in many steps", (_, value) => {
  const { json, steps } = parse(JSON.stringify({ value }));

  expect(json).toEqual({ value });
  expect(steps).toBeGreaterThan(10);
});

test("parses deeply nested arrays", () => {
  expect(parse(`{"a":${"[".repeat(100_000)}${"]".repeat(100_000)},"b":1}`).json).toHaveProperty(
    "b",
  );
});

test("keeps only the given keys, at each level", () => {
  const parsing = new LongJson('{"a":[{"b":1,"a":2}],"b":{"a":3}}').parse(new Set(["a"]));

  expect(parsing.next()).toEqual({ done: true, value: { a: [{ a: 2 }] } });
});
