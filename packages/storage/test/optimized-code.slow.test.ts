import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";

/**
 * Needs a new process, because V8 discards the code only at the first detached buffer
 * (decision 51).
 */
const PROGRAM = `
import { loadSnappy, snappyUncompress } from "${new URL("../src/level/snappy.ts", import.meta.url)}";
loadSnappy();
// One literal of 64 KiB.
const block = Buffer.concat([Buffer.from("808004f4ffff", "hex"), Buffer.alloc(65536)]);
const firstByte = (bytes) => bytes[0];
%PrepareFunctionForOptimization(firstByte);
firstByte(block);
%OptimizeFunctionOnNextCall(firstByte);
firstByte(block);
const { length } = snappyUncompress(block);
console.log(JSON.stringify({ length, isOptimized: %ActiveTierIsTurbofan(firstByte) }));
`;

test("the first large compressed block does not deoptimize other code", () => {
  const flags = ["--allow-natives-syntax", "--input-type=module", "--eval", PROGRAM];

  const output = execFileSync(process.execPath, flags, { encoding: "utf8" });

  expect(JSON.parse(output)).toEqual({ length: 65536, isOptimized: true });
});
