import { deepStrictEqual } from "node:assert";
import { HoldfastError } from "@holdfast/base";
import { type FuzzTarget, mutateBytes } from "@holdfast/base/fuzz";
import { formatRecord } from "../../src/kv/key-record.ts";
import { readRecords } from "../../src/kv/read-records.ts";

const EXAMPLES = [
  '{"key":"a","value":"1"}\n{"key":"b","value":"","ttlSeconds":60}\r\n',
  '\n{"key":{"base64":"/wA="},"value":"\\u0000\\ud83d\\ude00"}',
  '[{"key":"a","value":"1","expiresAt":"2026-12-24T15:00:00.5+01:00"}]',
  '[{"key":"a","flags":1,"value":"MQ=="}]',
  '{"header":{"cluster_id":1},"kvs":[{"key":"YQ==","value":"MQ==","lease":7}],"count":1}',
  '{"header":{"revision":"2"},"kvs":[{"key":"a","value_base64":"/w==","lease":"0"}]}',
].map((text) => Buffer.from(text));

export const KEY_EXPORT_TARGETS: readonly FuzzTarget[] = [
  {
    name: "key-export",
    inputCount: 1_000,
    make: (random) => mutateBytes(random, EXAMPLES),
    /** A file is rejected, or its records survive a round trip in chunks of any size. */
    async check(input) {
      const lines = await linesOf([input]).catch((error: unknown) => {
        if (error instanceof HoldfastError && error.code === "MALFORMED_FILE") return [];
        throw error;
      });
      if (lines.length === 0) return;
      const bytes = Array.from(Buffer.from(lines.join("")), (byte) => Uint8Array.of(byte));
      deepStrictEqual(await linesOf(bytes), lines);
    },
  },
];

async function linesOf(chunks: readonly Uint8Array[]): Promise<readonly string[]> {
  const lines: string[] = [];
  for await (const batch of readRecords(chunks)) lines.push(...batch.map(formatRecord));
  return lines;
}
