import type { Client, ClientDuplexStream, Metadata, ServiceError } from "@grpc/grpc-js";
import { Metadata as GrpcMetadata, status } from "@grpc/grpc-js";
import { describe, expect, onTestFinished, test } from "vitest";
import { type Answer, bytes, clientOf, openEdge } from "./open-edge.ts";

const LARGEST = "9223372036854775807";

type Stream = ClientDuplexStream<{ readonly ID: string }, Answer>;

/** A LeaseKeepAlive stream with its responses and its final status. */
function keepAlive(target: string, metadata: Metadata = new GrpcMetadata()) {
  const client = clientOf(target, "etcdserverpb", "Lease") as Client & {
    LeaseKeepAlive(metadata: Metadata): Stream;
  };
  const call = client.LeaseKeepAlive(metadata);
  const responses: Answer[] = [];
  let wake = (): void => undefined;
  call.on("data", (response) => {
    responses.push(response);
    wake();
  });
  const ended = new Promise<{ readonly code: status; readonly details: string }>((resolve) => {
    call.on("error", (failure: ServiceError) => resolve(failure));
    call.on("status", resolve);
  });
  onTestFinished(() => call.cancel());
  const nextAnswers = async (count: number): Promise<readonly Answer[]> => {
    while (responses.length < count) {
      await new Promise<void>((resume) => {
        wake = resume;
      });
    }
    return responses.splice(0, count);
  };
  return { call, ended, nextAnswers };
}

describe("a grant", () => {
  test("chooses an id if the client gives none, and applies the minimum TTL", async () => {
    const { lease } = await openEdge();

    const chosen = await lease("LeaseGrant", { TTL: 60 });
    const minimal = await lease("LeaseGrant", { TTL: -5, ID: LARGEST });

    expect(chosen).toMatchObject({ TTL: "60", error: "", header: { revision: "1" } });
    expect(BigInt(chosen.ID)).toBeGreaterThan(0n);
    expect(minimal).toMatchObject({ TTL: "2", ID: LARGEST });
  });

  test("fails with etcd's message if the id exists or the TTL is too long", async () => {
    const { lease } = await openEdge();
    await lease("LeaseGrant", { TTL: 60, ID: "-7" });

    await expect(lease("LeaseGrant", { TTL: 60, ID: "-7" })).rejects.toMatchObject({
      code: status.FAILED_PRECONDITION,
      details: "etcdserver: lease already exists",
    });
    await expect(lease("LeaseGrant", { TTL: "9000000001" })).rejects.toMatchObject({
      code: status.OUT_OF_RANGE,
      details: "etcdserver: too large lease TTL",
    });
    await expect(lease("LeaseGrant", { TTL: LARGEST })).rejects.toMatchObject({
      code: status.OUT_OF_RANGE,
    });
    expect(await lease("LeaseGrant", { TTL: "9000000000" })).toMatchObject({ TTL: "9000000000" });
  });
});

test("a revocation deletes the attached keys, and an unknown lease is not found", async () => {
  const { lease, kv } = await openEdge();
  await lease("LeaseGrant", { TTL: 60, ID: "7" });
  for (const key of ["a", "b"]) await kv("Put", { key: bytes(key), lease: "7" });

  expect(await lease("LeaseRevoke", { ID: "7" })).toMatchObject({ header: { revision: "4" } });

  expect(await kv("Range", { key: bytes("a"), range_end: bytes("z") })).toMatchObject({
    count: "0",
  });
  for (const ID of ["7", "0"]) {
    await expect(lease("LeaseRevoke", { ID })).rejects.toMatchObject({
      code: status.NOT_FOUND,
      details: "etcdserver: requested lease not found",
    });
  }
});

test("LeaseTimeToLive returns whole seconds, and the keys if requested", async () => {
  const { lease, kv } = await openEdge();
  await lease("LeaseGrant", { TTL: 60, ID: "7" });
  for (const key of ["b", "a"]) await kv("Put", { key: bytes(key), lease: "7" });

  const short = await lease("LeaseTimeToLive", { ID: "7" });
  const long = await lease("LeaseTimeToLive", { ID: "7", keys: true });
  const none = await lease("LeaseTimeToLive", { ID: "8", keys: true });

  expect(short).toMatchObject({ ID: "7", TTL: "59", grantedTTL: "60", keys: [] });
  expect(short.header.revision).toBe("3");
  expect(long.keys.map(String)).toEqual(["a", "b"]);
  expect(none).toMatchObject({ ID: "8", TTL: "-1", grantedTTL: "0", keys: [] });
});

test("responses with many leases or many keys are complete", async () => {
  const { lease, replica } = await openEdge();
  const call = { deadline: Number.POSITIVE_INFINITY };
  const granting = Array.from({ length: 4_500 }, (_, at) =>
    replica.propose({ kind: "lease-grant", id: BigInt(at + 1), ttlSeconds: 60 }, call),
  );
  const none = { prevKv: false, ignoreValue: false, ignoreLease: false, value: bytes("") };
  await Promise.all(granting);
  const putting = Array.from({ length: 4_500 }, (_, at) =>
    replica.propose({ kind: "put", key: bytes(`key ${at}`), lease: 7n, ...none }, call),
  );
  await Promise.all(putting);

  const { leases, header } = await lease("LeaseLeases", {});
  const found = await lease("LeaseTimeToLive", { ID: "7", keys: true });

  expect(leases).toHaveLength(4_500);
  expect(new Set(leases.map(({ ID }: Answer) => ID)).size).toBe(4_500);
  expect(header).toMatchObject({ revision: "4501" });
  expect(found).toMatchObject({ ID: "7", TTL: "59", header: { revision: "4501" } });
  expect(new Set(found.keys.map(String)).size).toBe(4_500);
});

test("LeaseLeases returns all leases", async () => {
  const { lease } = await openEdge();
  for (const ID of ["7", "-1"]) await lease("LeaseGrant", { TTL: 60, ID });

  const { leases } = await lease("LeaseLeases", {});

  expect(leases).toEqual([{ ID: "7" }, { ID: "-1" }]);
});

describe("a LeaseKeepAlive stream", () => {
  test("responds in order, with a TTL of 0 for an unknown lease", async () => {
    const { lease, target } = await openEdge();
    await lease("LeaseGrant", { TTL: 60, ID: "7" });
    const { call, ended, nextAnswers } = keepAlive(target);

    for (const ID of ["7", "8", "0", "7"]) call.write({ ID });

    const received = (await nextAnswers(4)).map(({ ID, TTL }) => `${ID} lives ${TTL} s`);
    expect(received).toEqual(["7 lives 60 s", "8 lives 0 s", "0 lives 0 s", "7 lives 60 s"]);
    call.end();
    expect(await ended).toMatchObject({ code: status.OK });
  });

  test("that is half-closed ends after the last response, however many requests it had", async () => {
    const { lease, target } = await openEdge();
    await lease("LeaseGrant", { TTL: 60, ID: "7" });
    const { call, ended, nextAnswers } = keepAlive(target);

    for (let count = 0; count < 5_000; count++) call.write({ ID: "7" });
    call.end();

    expect(await nextAnswers(5_000)).toHaveLength(5_000);
    expect(await ended).toMatchObject({ code: status.OK });
  });

  test("that requires a leader ends without one", async () => {
    const { lease, target, replica } = await openEdge();
    await lease("LeaseGrant", { TTL: 60, ID: "7" });
    replica.loseLeader();
    const metadata = new GrpcMetadata();
    metadata.set("hasleader", "true");
    const { call, ended } = keepAlive(target, metadata);

    call.write({ ID: "7" });

    expect(await ended).toMatchObject({
      code: status.UNAVAILABLE,
      details: "etcdserver: no leader",
    });
  });

  test("that requires a leader ends after three election timeouts without one, even without requests", async () => {
    const { lease, target, replica } = await openEdge();
    replica.electionTimeoutMs = 20;
    await lease("LeaseGrant", { TTL: 60, ID: "7" });
    const metadata = new GrpcMetadata();
    metadata.set("hasleader", "true");
    const requiring = keepAlive(target, metadata);
    const other = keepAlive(target);
    for (const { call } of [requiring, other]) call.write({ ID: "7" });
    await requiring.nextAnswers(1);
    await other.nextAnswers(1);

    replica.loseLeader();

    expect(await requiring.ended).toMatchObject({
      code: status.UNAVAILABLE,
      details: "etcdserver: no leader",
    });
    replica.regainLeader();
    other.call.write({ ID: "7" });
    expect(await other.nextAnswers(1)).toMatchObject([{ TTL: "60" }]);
  });

  test("that requires a leader may be opened during an election, and gets its response after it", async () => {
    const { lease, target, replica } = await openEdge();
    await lease("LeaseGrant", { TTL: 60, ID: "7" });
    replica.loseLeader();
    const metadata = new GrpcMetadata();
    metadata.set("hasleader", "true");
    const { call, nextAnswers } = keepAlive(target, metadata);
    call.write({ ID: "7" });
    await lease("LeaseLeases", {});

    replica.regainLeader();

    expect(await nextAnswers(1)).toMatchObject([{ TTL: "60" }]);
    call.end();
  });

  test("that requires a leader is rejected if the node cannot reach a quorum", async () => {
    const { target, replica } = await openEdge();
    // Without `lacksQuorum` the stream would stay open for hours.
    replica.electionTimeoutMs = 3_600_000;
    replica.lacksQuorum = true;
    replica.loseLeader();
    const metadata = new GrpcMetadata();
    metadata.set("hasleader", "true");

    expect(await keepAlive(target, metadata).ended).toMatchObject({
      code: status.UNAVAILABLE,
      details: "etcdserver: no leader",
    });
  });

  test("does not delay a stopping node", async () => {
    const { lease, target, edge } = await openEdge();
    await lease("LeaseGrant", { TTL: 60, ID: "7" });
    const { call, ended, nextAnswers } = keepAlive(target);
    call.write({ ID: "7" });
    await nextAnswers(1);
    const before = performance.now();

    await edge.drain(10_000);

    expect(await ended).toMatchObject({ code: status.UNAVAILABLE });
    expect(performance.now() - before).toBeLessThan(5_000);
  });
});

test("the metrics count leases with etcd's names", async () => {
  const { lease, target, url } = await openEdge();
  await lease("LeaseGrant", { TTL: 60, ID: "7" });
  await lease("LeaseGrant", { TTL: 60, ID: "8" });
  const { call, nextAnswers } = keepAlive(target);
  call.write({ ID: "7" });
  await nextAnswers(1);
  await lease("LeaseRevoke", { ID: "8" });

  const text = await (await fetch(`${url}/metrics`)).text();

  expect(text).toContain("\netcd_debugging_lease_granted_total 2\n");
  expect(text).toContain("\netcd_debugging_lease_renewed_total 1\n");
  expect(text).toContain("\netcd_debugging_lease_revoked_total 1\n");
  expect(text).toContain("\nholdfast_leases 1\n");
});
