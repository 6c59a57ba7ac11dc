import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { reportFigure } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { BoundedRequests } from "../../src/grpc/bounded-requests.ts";
import { longestIterationMs } from "../http/raw-web-socket.ts";
import { openEdge } from "../open-edge.ts";

type Method = MethodDefinition<object, object>;

const key = Buffer.from("key");

/** Decodes a request. Returns the result and the number of bytes that the protobuf decoder got. */
function decoded(name: string, method: string, bytes: Buffer) {
  const service = CLIENT_DEFINITION[name] as ServiceDefinition;
  const original = service[method] as Method;
  let handed = 0;
  const requestDeserialize = (given: Buffer): object => {
    handed += given.length;
    return original.requestDeserialize(given);
  };
  const counting = { [method]: { ...original, requestDeserialize } } as ServiceDefinition;
  const bounded = new BoundedRequests().boundService(name, counting)[method] as Method;
  return { request: bounded.requestDeserialize(bytes), handed };
}

/** Returns a field, repeated up to the given size. */
function repeated(bytes: number, ...field: readonly number[]): Buffer {
  return Buffer.alloc(bytes, Uint8Array.from(field));
}

test("a transaction of a million comparisons is not decoded, but rejected as one with too many", () => {
  const { request, handed } = decoded("etcdserverpb.KV", "Txn", repeated(2_000_000, 0x0a, 0));

  expect(handed).toBeLessThan(1_000);
  expect(request).toMatchObject({ compare: { length: 8193 } });
});

/** Returns a field with nested fields: number and type, length, content. */
function field(tag: number, inner: Buffer): Buffer {
  const length: number[] = [];
  for (let left = inner.length; ; left >>>= 7) {
    if (left < 0x80) return Buffer.concat([Buffer.from([tag, ...length, left]), inner]);
    length.push((left & 0x7f) | 0x80);
  }
}

test.each([200, 3_000])("%i nested transactions are rejected as too many", (depth) => {
  let transaction: Buffer = Buffer.alloc(0);
  for (let at = 0; at < depth; at++) transaction = field(0x12, field(0x22, transaction));

  const { request } = decoded("etcdserverpb.KV", "Txn", transaction);

  expect(request).toMatchObject({ compare: { length: 8193 } });
});

test("a transaction with the largest allowed number of steps is decoded", () => {
  const { requestSerialize } = (CLIENT_DEFINITION["etcdserverpb.KV"] as ServiceDefinition)[
    "Txn"
  ] as Method;
  const compare = new Array(2_730).fill({ key, target: "MOD", mod_revision: "7", result: "LESS" });
  const success = new Array(2_730).fill({ request_put: { key, lease: "7", prev_kv: true } });
  const range = { key, range_end: key, limit: "1", revision: "2", sort_order: "DESCEND" };
  const failure = new Array(2_730).fill({ request_range: { ...range, max_mod_revision: "9" } });

  const { request } = decoded(
    "etcdserverpb.KV",
    "Txn",
    requestSerialize({ compare, success, failure }),
  );

  expect(request).toMatchObject({ success: { length: 2_730 }, failure: { length: 2_730 } });
});

test.each([
  ["etcdserverpb.KV", "Range", [0x0a, 0]],
  ["etcdserverpb.Watch", "Watch", [0x0a, 0]],
  ["etcdserverpb.Lease", "LeaseGrant", [0x10, 1]],
  ["etcdserverpb.Cluster", "MemberAdd", [0x0a, 0]],
])(
  "%s/%s with a million fields is not decoded, and the error has the reason",
  (service, method, field) => {
    expect(() =>
      decoded(service, method, repeated(2_000_000, ...field)),
    ).toThrowErrorMatchingInlineSnapshot(
      `[Error: the request exceeds 16384 messages or 131072 fields]`,
    );
  },
);

test("a put of a large value is decoded", async () => {
  const { kv } = await openEdge();
  const value = Buffer.alloc(1_500_000, "v");

  await kv("Put", { key, value });

  expect((await kv("Range", { key })).kvs[0].value).toHaveLength(1_500_000);
});

test("a watch with two million filters in one field is rejected", () => {
  const filters = Buffer.alloc(2_000_000, 1);
  const inner = Buffer.concat([Buffer.of(0x2a), length(filters), filters]);
  const request = Buffer.concat([Buffer.of(0x0a), length(inner), inner]);

  expect(() => decoded("etcdserverpb.Watch", "Watch", request)).toThrow("131072");
});

test("a JSON transaction of 650,000 comparisons is rejected", async () => {
  const { url } = await openEdge();
  const ask = async (body: string) => {
    const response = await fetch(`${url}/v3/kv/txn`, { method: "POST", body });
    return { status: response.status, text: await response.text() };
  };
  await ask("{}");
  const body = `{"compare":[${"{},".repeat(650_000)}{}]}`;
  let answer = { status: 0, text: "" };

  const longest = await longestIterationMs(async () => {
    answer = await ask(body);
  });

  expect(answer).toMatchObject({ status: 400, text: expect.stringContaining("16384") });
  reportFigure("longest iteration for 650,000 comparisons, ms", longest, { below: 150 });
});

function length({ length: bytes }: Buffer): Buffer {
  return Buffer.of((bytes & 127) | 128, ((bytes >> 7) & 127) | 128, bytes >> 14);
}
