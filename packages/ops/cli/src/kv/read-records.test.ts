import { expect, test } from "vitest";
import { readRecords } from "./read-records.ts";

async function read(...chunks: readonly (string | Buffer)[]) {
  const records = [];
  for await (const batch of readRecords(chunks.map((one) => Buffer.from(one))))
    for (const { key, value, ...rest } of batch)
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

test("the values in an array are base64 only if it has Consul's flags", async () => {
  const plain = await read('\ufeff[\r\n{"key":"a","value":"5432"},{"key":"b","value":"true"}]\r\n');
  const consul = await read('[{"key":"a","flags":0,"value":"MQ=="}]');

  expect(plain.map(({ value }) => Buffer.from(value).toString())).toEqual(["5432", "true"]);
  expect(consul).toMatchObject([{ value: [0x31] }]);
});

test.for(["", "\ufeff\r\n", '[{"key":"a","flags":0,"value":"MQ=="},{"key":"b","value":"true"}]'])(
  "rejects the empty or ambiguous file %j",
  async (text) => {
    await expect(read(text)).rejects.toMatchObject({ code: "MALFORMED_FILE" });
    expect(await rejectionOf(text)).toMatchSnapshot();
  },
);

/** Omits the words of `JSON.parse`, which differ between versions of Node.js. */
const rejectionOf = (...pieces: readonly (string | Buffer)[]) =>
  read(...pieces).catch((failure) => String(failure).replace(/(?<=JSON): .*/, ""));

test.for([
  '{"key":"a","value":"1"',
  "[]",
  '{"key":"a"}',
  '{"key":"a","value":1}',
  '{"key":"","value":"1"}',
  '{"key":"a","value":"1","ttl":5}',
  '{"key":"a","value":"1","ttlSeconds":0}',
  '{"key":"a","value":{"base64":"a b"}}',
  '{"key":"\\ud800","value":""}',
  Buffer.from("\ufeff{}", "utf16le"),
  '{"key":"a","value":"1","expiresAt":"2026-12-24T15:00:00"}',
  '{"key":"a","value":"1","expiresAt":"2026-02-30T15:00:00Z"}',
  '{"key":"a","value":"1","expiresAt":"2026-12-24T15:00:00Z","ttlSeconds":5}',
])("rejects line %# with its number", async (line) => {
  expect(await rejectionOf('{"key":"a","value":"1"}\n', line)).toMatchSnapshot();
});

test.for([
  '[{"key":"a","flags":0,"value":"MQ=="},{"key":"b","flags":0,"value":"x"}]',
  '[{"key":"a","flags":0,"value":"","namespace":"n"}]',
  '{"header":{"cluster_id":1},"kvs":[{"key":"","value":"MQ=="}]}',
  '{"header":{},"kvs":[{"key":"a","value":"1"}],"more":true}',
  '{"header":{},"kvs":[{"key":"a","value":""}]}',
  '{"header":{},"deleted":"1","prev_kvs":[]}',
  '{"header":{},"kvs":[',
])("rejects the document %s", async (text) => {
  expect(await rejectionOf(...text)).toMatchSnapshot();
});

test("rejects an endless line", async () => {
  const spaces = Buffer.alloc(1024 * 1024, " ");
  function* endless() {
    while (true) yield spaces;
  }

  await expect(readRecords(endless()).next()).rejects.toThrowErrorMatchingInlineSnapshot(
    `[MalformedFileError: line 1: longer than 67108864 bytes]`,
  );
});
