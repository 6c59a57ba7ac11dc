import { status } from "@grpc/grpc-js";
import { beforeEach, describe, expect, test } from "vitest";
import { bytes, type CallMethod, openEdge } from "./open-edge.ts";
import { MEMBER, type SingleReplica } from "./single-replica.ts";

let kv: CallMethod;
let maintenance: CallMethod;
let replica: SingleReplica;

beforeEach(async () => {
  ({ kv, maintenance, replica } = await openEdge());
  // Revisions 2 to 5.
  for (const value of ["1", "2", "3", "4"]) {
    await kv("Put", { key: bytes("a"), value: bytes(value) });
  }
});

const COMPACTED = {
  code: status.OUT_OF_RANGE,
  details: "etcdserver: mvcc: required revision has been compacted",
};
const FUTURE = {
  code: status.OUT_OF_RANGE,
  details: "etcdserver: mvcc: required revision is a future revision",
};

describe("a compaction", () => {
  test("removes the history before a revision, without using a new one", async () => {
    const response = await kv("Compact", { revision: 4 });

    expect(response.header).toMatchObject({ revision: "5" });
    await expect(kv("Range", { key: bytes("a"), revision: 3 })).rejects.toMatchObject(COMPACTED);
    const at = await kv("Range", { key: bytes("a"), revision: 4 });
    expect(at.kvs[0].value).toEqual(bytes("3"));
  });

  test.each([
    ["the compact revision", 4, COMPACTED],
    ["a revision below the compact revision", 3, COMPACTED],
    ["a negative revision", -7, COMPACTED],
    ["a future revision", 6, FUTURE],
    ["the largest 64-bit number", "9223372036854775807", FUTURE],
  ])("to %s is rejected with etcd's text", async (_which, revision, rejected) => {
    await kv("Compact", { revision: 4 });

    await expect(kv("Compact", { revision })).rejects.toMatchObject(rejected);
  });

  test("with the option physical gets a response too", async () => {
    await kv("Compact", { revision: 5, physical: true });

    const { kvs } = await kv("Range", { key: bytes("a") });
    expect(kvs[0]).toMatchObject({ value: bytes("4"), version: "4" });
  });

  test("makes ranges of older revisions in a transaction fail", async () => {
    await kv("Compact", { revision: 4 });
    const request_range = { key: bytes("a"), revision: 2 };
    const put = { request_put: { key: bytes("b"), value: bytes("") } };

    const response = kv("Txn", { success: [put, { request_range }] });

    await expect(response).rejects.toMatchObject(COMPACTED);
  });
});

describe("the hash of the key-value store", () => {
  test("reports the hashed revision, and does not depend on later changes", async () => {
    const before = await maintenance("HashKV", {});
    await kv("Put", { key: bytes("b"), value: bytes("") });

    const then = await maintenance("HashKV", { revision: 5 });
    const now = await maintenance("HashKV", { revision: 0 });

    expect(before).toMatchObject({ compact_revision: "-1", hash_revision: "5" });
    expect(then).toMatchObject({
      hash: before.hash,
      hash_revision: "5",
      header: { revision: "6" },
    });
    expect(now).toMatchObject({ hash_revision: "6" });
    expect(now.hash).not.toBe(before.hash);
  });

  test("does not depend on garbage collection after a compaction", async () => {
    await kv("Compact", { revision: 4 });
    const before = await maintenance("HashKV", {});
    await replica.untilCollected();
    const after = await maintenance("HashKV", {});

    expect(before).toMatchObject({ compact_revision: "4", hash_revision: "5" });
    expect(after).toEqual(before);
  });

  test("is rejected for a compacted or future revision", async () => {
    await kv("Compact", { revision: 4 });

    await expect(maintenance("HashKV", { revision: 3 })).rejects.toMatchObject(COMPACTED);
    await expect(maintenance("HashKV", { revision: 6 })).rejects.toMatchObject(FUTURE);
    await expect(maintenance("HashKV", { revision: 4 })).resolves.toMatchObject({
      hash_revision: "4",
    });
  });
});

test("the hash of the whole state changes with every part of it", async () => {
  const one = await maintenance("Hash", {});
  const same = await maintenance("Hash", {});
  await kv("Put", { key: bytes("a"), value: bytes("5") });
  const other = await maintenance("Hash", {});

  expect(same.hash).toBe(one.hash);
  expect(other.hash).not.toBe(one.hash);
});

test("the hashes of an empty store are not 0, which JSON would leave out", async () => {
  const empty = await openEdge();

  for (const method of ["Hash", "HashKV"])
    expect((await empty.maintenance(method, {})).hash).toBeGreaterThan(0);
});

describe("a leadership transfer", () => {
  test("to the leader succeeds", async () => {
    await expect(maintenance("MoveLeader", { targetID: String(MEMBER) })).resolves.toBeDefined();
  });

  test("to an impossible id is rejected with etcd's text", async () => {
    await expect(maintenance("MoveLeader", { targetID: "0" })).rejects.toMatchObject({
      code: status.FAILED_PRECONDITION,
      details: "etcdserver: bad leader transferee",
    });
  });

  test("is rejected by a node that is not the leader", async () => {
    const follower = await openEdge();
    follower.replica.loseLeader();

    const response = follower.maintenance("MoveLeader", { targetID: String(MEMBER) });

    await expect(response).rejects.toMatchObject({
      code: status.FAILED_PRECONDITION,
      details: "etcdserver: not leader",
    });
  });
});
