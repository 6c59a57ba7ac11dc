import type { Client } from "@grpc/grpc-js";
import { status } from "@grpc/grpc-js";
import { encodeBatch } from "@holdfast/protocol/commands";
import { beforeEach, describe, expect, test } from "vitest";
import { bytes, openEdge } from "../open-edge.ts";
import type { SingleReplica } from "../single-replica.ts";
import {
  commands,
  inSession,
  OPEN,
  put,
  queries,
  resultsOf,
  SESSION,
  SessionCall,
  started,
} from "./session-call.ts";

let client: Client;
let replica: SingleReplica;

beforeEach(async () => {
  const opened = await openEdge();
  ({ replica } = opened);
  client = opened.session();
});

describe("an invalid message is rejected", () => {
  test.each([
    ["another protocol version", { start: { protocol: 2, session_id: SESSION } }],
    ["a start of an earlier build", { start: { session_id: SESSION } }],
    ["a short session id", { start: { protocol: 1, session_id: bytes("x") } }],
    ["a request before the start", { request: { queries: queries("a") } }],
  ])("%s ends the stream", async (_name, request) => {
    const stream = new SessionCall(client);

    stream.send(request);

    const { failure } = await stream.next();
    expect(failure).toMatchObject({
      first_sequence: "0",
      read_id: "0",
      code: "SESSION_PROTOCOL",
      retryable: false,
    });
    expect(failure?.message).toMatchSnapshot();
    expect((await stream.ended).code).toBe(status.UNAVAILABLE);
  });

  test.each([
    ["an invalid batch", bytes("garbage"), "MALFORMED"],
    ["a batch with sequence 0", commands(0, OPEN), "SESSION_PROTOCOL"],
  ])("%s, which has no sequence number, ends the stream", async (_name, batch, code) => {
    const stream = await inSession(client);

    stream.send({ request: { commands: batch } });

    expect((await stream.next()).failure).toMatchObject({
      first_sequence: "0",
      read_id: "0",
      code,
    });
    await stream.ended;
  });

  test("a batch with malformed operations is rejected, and the stream continues", async () => {
    const stream = await inSession(client);
    const batch = commands(2, put("a", "1"));

    stream.send({ request: { commands: batch.subarray(0, -1) } });
    expect((await stream.next()).failure).toMatchObject({
      first_sequence: "2",
      code: "MALFORMED",
      outcome: "not-applied",
      retryable: false,
    });
    stream.send({ request: { commands: batch } });

    expect(resultsOf(await stream.next())).toMatchObject([{ kind: "put", revision: 2 }]);
  });

  test.each([
    ["among other operations", commands(2, put("a", "1"), OPEN)],
    ["before other operations", commands(1, OPEN, put("a", "1"))],
    ["with a later sequence number", commands(2, OPEN)],
  ])("an opening batch %s is rejected", async (_name, batch) => {
    const stream = await inSession(client);
    const before = replica.counts.entries;

    stream.send({ request: { commands: batch } });

    expect((await stream.next()).failure).toMatchObject({
      code: "INVALID_REQUEST",
      outcome: "not-applied",
      retryable: false,
    });
    expect(replica.counts.entries).toBe(before);
  });

  test("a write with the sequence number of the opening batch is rejected", async () => {
    const stream = await started(client);

    stream.send({ request: { commands: commands(1, put("a", "1")) } });

    const { failure } = await stream.next();
    expect(failure).toMatchObject({ first_sequence: "1", code: "INVALID_REQUEST" });
    expect(failure?.message).toMatchInlineSnapshot(
      `"sequence 1 must open the session, and no other sequence may"`,
    );
  });

  test("malformed queries are rejected, and the stream continues", async () => {
    const stream = await inSession(client);

    stream.send({ request: { read_id: 4, queries: bytes("garbage") } });
    expect((await stream.next()).failure).toMatchObject({ read_id: "4", code: "MALFORMED" });
    stream.send({ request: { read_id: 5, queries: queries("a") } });

    expect((await stream.next()).read_results?.read_id).toBe("5");
  });

  test("a batch of another session", async () => {
    const stream = await inSession(client);
    const stranger = { session: new Uint8Array(16), firstSequence: 3, ackedBelow: 3 };

    stream.send({
      request: { commands: encodeBatch({ ...stranger, operations: [put("a", "1")] }) },
    });

    expect((await stream.next()).failure).toMatchObject({
      first_sequence: "3",
      code: "SESSION_MISMATCH",
      outcome: "not-applied",
    });
  });

  test("an operation without a key, with its index", async () => {
    const stream = await inSession(client);

    stream.send({ request: { commands: commands(2, put("a", "1"), put("", "1")) } });

    const { failure } = await stream.next();
    expect(failure).toMatchObject({ first_sequence: "2", code: "INVALID_REQUEST" });
    expect(failure?.message).toMatchInlineSnapshot(
      `"operation 1: etcdserver: key is not provided"`,
    );
    expect(replica.status().revision).toBe(1);
  });

  test("far more queries than the limit, by their declared number alone", async () => {
    const stream = await inSession(client);

    stream.send({ request: { read_id: 1, queries: Uint8Array.of(1, 0xdd, 0, 0x0a, 0, 0) } });

    expect((await stream.next()).failure).toMatchObject({
      read_id: "1",
      code: "TOO_MANY_QUERIES",
      message: expect.stringContaining("655360"),
    });
  });

  test("one query with arrays than the limit of queries", async () => {
    const stream = await inSession(client);
    const arrays = new Array<number>(2_000).fill(0x90);

    stream.send({
      request: {
        read_id: 1,
        queries: Uint8Array.of(1, 0x91, 0xdc, 2_000 >> 8, 2_000 & 255, ...arrays),
      },
    });

    const { failure } = await stream.next();
    expect(failure?.code).toBe("MALFORMED");
    expect(failure?.message).toMatchInlineSnapshot(`"at byte 1029: more than 1025 arrays"`);
  });

  test("more queries than the limit", async () => {
    const stream = await inSession(client);

    stream.send({
      request: { read_id: 1, queries: queries(...new Array<string>(1025).fill("a")) },
    });

    expect((await stream.next()).failure).toMatchObject({ code: "TOO_MANY_QUERIES" });
  });
});
