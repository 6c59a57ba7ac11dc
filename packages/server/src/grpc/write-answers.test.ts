import type { OperationResult } from "@holdfast/state-machine";
import { expect, test } from "vitest";
import { WriteAnswers } from "./write-answers.ts";

const PAIR = {
  key: Buffer.from("a"),
  value: Buffer.alloc(600),
  createRevision: 2,
  modRevision: 2,
  version: 1,
  lease: 0n,
};
const RESULT: OperationResult = { kind: "delete-range", revision: 3, deleted: 1, prevKvs: [PAIR] };
const ENCODED = Buffer.from("encoded");

test("a result is replaced by its revision only while others use the memory", async () => {
  const answers = new WriteAnswers(1_000);
  const encode = () => answers.encode(RESULT, async () => ENCODED);

  const first = encode();
  expect(encode()).toEqual({ kind: "answer-gone", revision: 3 });
  expect(await first).toBe(ENCODED);

  await expect(answers.encode(RESULT, () => Promise.reject(new Error("bug")))).rejects.toThrow();
  expect(await encode()).toBe(ENCODED);
});
