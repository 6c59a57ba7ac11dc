import { expect, test } from "vitest";
import { LINE_BYTES_MAX, readRecords } from "./read-records.ts";

async function read(...chunks: readonly (string | Buffer)[]) {
  const records = [];
  for await (const { key, value, ...rest } of readRecords(chunks.map((one) => Buffer.from(one))))
    records.push({ key: [...key], value: [...value], ...rest });
  return records;
}

test("accepts a BOM, CRLF, blank lines and a missing final newline", async () => {
  const records = await read(
    '\ufeff{"key":"a","va',
    'lue":""}\r\n\r\n{"key":{"base64":"/w=="},"value":"\\n","ttlSeconds":5}',
  );

  expect(records).toEqual([
    { key: [0x61], value: [], line: 1 },
    { key: [0xff], value: [0x0a], ttlSeconds: 5, line: 3 },
  ]);
});

test.for<readonly [string | Buffer, string]>([
  ['{"key":"a","value":"1"', "invalid JSON"],
  ["[]", "expected an object"],
  ['{"key":"a"}', '"value" must be a string'],
  ['{"key":"a","value":1}', '"value" must be a string'],
  ['{"key":"","value":"1"}', '"key" must not be empty'],
  ['{"key":"a","value":"1","ttl":5}', 'unknown field "ttl"'],
  ['{"key":"a","value":"1","ttlSeconds":0}', '"ttlSeconds" must be an integer'],
  ['{"key":"a","value":{"base64":"a b"}}', '"value" is not padded base64'],
  ['{"key":"\\ud800","value":""}', '"key" contains an unpaired surrogate'],
  [Buffer.from("\ufeff{}", "utf16le"), "not UTF-8"],
])("rejects %s with its line number", async ([line, reason]) => {
  await expect(read('{"key":"a","value":"1"}\n', line)).rejects.toThrow(`line 2: ${reason}`);
});

test.for([
  [
    '[{"key":"a","flags":0,"value":"MQ=="},{"key":"b","value":"x"}]',
    'entry 2: "value" is not padded base64',
  ],
  ['[{"key":"a","value":"","namespace":"n"}]', 'entry 1: unknown field "namespace"'],
  [
    '{"header":{"cluster_id":1},"kvs":[{"key":"","value":"MQ=="}]}',
    'entry 1: "key" must not be empty',
  ],
  ['{"header":{},"kvs":[{"key":"a","value":"1"}],"more":true}', "has omitted keys"],
  ['{"header":{},"kvs":[{"key":"a","value":""}]}', "all values are empty"],
  ['{"header":{},"deleted":"1","prev_kvs":[]}', 'unknown field "deleted"'],
  ['{"header":{},"kvs":[', "the file: invalid JSON"],
])("rejects the document %s", async ([text = "", reason]) => {
  await expect(read(...text)).rejects.toThrow(reason);
});

test("rejects an endless line", async () => {
  const spaces = Buffer.alloc(1024 * 1024, " ");
  function* endless() {
    while (true) yield spaces;
  }

  await expect(readRecords(endless()).next()).rejects.toThrow(
    `line 1: longer than ${LINE_BYTES_MAX} bytes`,
  );
});
