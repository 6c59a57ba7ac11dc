import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { connect } from "node:http2";
import { type ServiceDefinition, status } from "@grpc/grpc-js";
import { silentLogger } from "@holdfast/base";
import { type NodeConfig, parseClusterConfig } from "@holdfast/config";
import { encodeMessage } from "@holdfast/grpc-http2";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import { freePorts, reportFigure, temporaryDirectory } from "@holdfast/testkit";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { EventLog } from "../../src/events/event-log.ts";
import { NodeServer } from "../../src/node-server.ts";
import { bytes, openEdge } from "../open-edge.ts";

/**
 * The client runs in this process too. On a fast machine these requests take 4 to 12 ms at a time,
 * and would take 30 ms or more in one step.
 */
const ITERATION_MS_MAX = 20;
const SCHEDSTAT = "/proc/thread-self/schedstat";

beforeEach(({ skip }) => skip(!existsSync(SCHEDSTAT), `needs ${SCHEDSTAT}: run on Linux`));

/**
 * The CPU time of this thread. That of the process includes the threads of the compiler and the
 * garbage collector.
 */
function threadMs(): number {
  // Makes Linux update the time.
  process.cpuUsage();
  return Number.parseInt(readFileSync(SCHEDSTAT, "latin1"), 10) / 1e6;
}

/**
 * Returns the longest iteration of the best of three runs, because cold code or a garbage
 * collection may lengthen one.
 */
async function longestMs(work: () => Promise<void>): Promise<number> {
  const runs: number[] = [];
  while (runs.length < 3) {
    let longest = 0;
    let since = threadMs();
    const measure = (): void => {
      const now = threadMs();
      longest = Math.max(longest, now - since);
      since = now;
    };
    const timer = setInterval(measure, 1);
    await work().finally(() => clearInterval(timer));
    measure();
    runs.push(longest);
  }
  return Math.min(...runs);
}

function times<Item>(length: number, item: (at: number) => Item): Item[] {
  return Array.from({ length }, (_, at) => item(at));
}

const key = "YQ==";
const TXN_HEADERS = {
  ":method": "POST",
  ":path": "/etcdserverpb.KV/Txn",
  "content-type": "application/grpc",
};
const TOO_MANY = "etcdserver: too many operations in txn request";
const TOO_MANY_VALUES = "16384";
/**
 * The node decodes all of it, and then rejects the empty operation. The replica of this test would
 * apply it in one step.
 */
const NESTED_TXN = {
  failure: times(31, () => ({
    request_txn: {
      compare: times(63, () => ({ key, target: "MOD", mod_revision: "7" })),
      success: times(63, () => ({ request_range: { key, limit: 1 } })),
    },
  })),
  success: [{}],
};

test.each([
  ["40,000 comparisons", "txn", { compare: times(40_000, () => ({ key })) }, TOO_MANY_VALUES],
  ["8,000 comparisons", "txn", { compare: times(8_000, () => ({ key })) }, TOO_MANY],
  ["4,000 nested parts", "txn", NESTED_TXN, "etcdserver: key not found"],
  [
    "120,000 unknown fields",
    "range",
    { key, ...Object.fromEntries(times(120_000, (at) => [`k${at}`, 1])) },
    TOO_MANY_VALUES,
  ],
  ["a number of 2,000,000 digits", "range", { key, limit: "1".repeat(2e6) }, "RangeRequest.limit"],
])("a JSON request with %s is rejected", async (what, method, request, expected) => {
  const { url } = await openEdge();
  const body = Buffer.from(JSON.stringify(request));

  const longest = await longestMs(async () => {
    const response = await fetch(`${url}/v3/kv/${method}`, { method: "POST", body });
    expect(await response.text()).toContain(expected);
  });

  reportFigure(`longest iteration for ${what}, ms`, longest, { below: ITERATION_MS_MAX });
});

test("a gRPC transaction with 16,000 comparisons is rejected", async () => {
  const { url } = await openEdge();
  const session = connect(url);
  onTestFinished(() => session.destroy());
  const message = encodeMessage(Buffer.alloc(5 * 16_000, Uint8Array.of(0x0a, 3, 0x1a, 1, 0x61)));

  const longest = await longestMs(async () => {
    const response = await new Promise((resolve) => {
      session.request(TXN_HEADERS).on("response", resolve).end(message);
    });
    expect(response).toMatchObject({
      "grpc-status": String(status.INVALID_ARGUMENT),
      "grpc-message": encodeURI(TOO_MANY),
    });
  });

  reportFigure("longest iteration for 16,000 comparisons, ms", longest, {
    below: ITERATION_MS_MAX,
  });
});

/**
 * Starts a whole node, because the replica of `openEdge` applies an entry in one step. Returns its
 * URL.
 */
async function startNode(): Promise<string> {
  const directory = await temporaryDirectory();
  onTestFinished(() => directory.remove());
  const [client, peer] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const nodes = [{ id: "n1", client, peer, data: directory.path }];
  const config = parseClusterConfig(JSON.stringify({ cluster: "test", nodes }), "cluster.yaml");
  const events = new EventLog("n1", silentLogger);
  const node = await NodeServer.open({
    settings: () => config,
    self: config.nodes[0] as NodeConfig,
    start: { bootstrap: true },
    logger: silentLogger,
    events,
    requestStop: () => undefined,
  });
  onTestFinished(() => node.stop().then(() => events.close()));
  await node.start(peer as string);
  await node.node.untilReady();
  return `http://${client}`;
}

/** 7,686 operations, nearly as many as the size limit allows. */
function largestTxn(operation: (key: string) => object): object {
  const branch = (prefix: string) => times(63, (at) => operation(btoa(`${prefix}/${at}`)));
  const nested = (at: number) => ({ success: branch(`s${at}`), failure: branch(`f${at}`) });
  return { success: times(61, (at) => ({ request_txn: nested(at) })) };
}

function inLevels(levels: number, txn: object): object {
  return levels === 0 ? txn : inLevels(levels - 1, { success: [{ request_txn: txn }] });
}

const DEEP_TXN = inLevels(68, {
  success: times(19, (outer) => ({
    request_txn: {
      success: times(20, (inner) => ({
        request_txn: {
          success: times(19, (at) => ({ request_put: { key: btoa(`${outer}/${inner}/${at}`) } })),
        },
      })),
    },
  })),
});

test.each([
  ["puts", largestTxn((key) => ({ request_put: { key, prev_kv: true } }))],
  ["deletions", largestTxn((key) => ({ request_delete_range: { key } }))],
  ["ranges", largestTxn((key) => ({ request_range: { key, limit: 1 } }))],
  ["puts below 70 levels", DEEP_TXN],
])("a valid transaction with 7,000 %s succeeds", async (what, txn) => {
  const session = connect(await startNode());
  onTestFinished(() => session.destroy());
  const { Txn } = CLIENT_DEFINITION["etcdserverpb.KV"] as ServiceDefinition;
  const message = encodeMessage(Txn?.requestSerialize(txn) as Buffer);
  const run = async (): Promise<void> => {
    const [trailers] = await once(session.request(TXN_HEADERS).end(message).resume(), "trailers");
    expect(trailers["grpc-status"]).toBe(String(status.OK));
  };
  // Until the code is compiled.
  for (let round = 0; round < 4; round++) await run();

  reportFigure(`longest iteration for 7,000 ${what}, ms`, await longestMs(run), {
    below: ITERATION_MS_MAX,
  });
});

test("a transaction with thousands of operations runs all of them in order", async () => {
  const { kv } = await openEdge();
  const puts = (outer: number) =>
    times(60, (inner) => ({ request_put: { key: bytes(`k${outer}/${inner}`) } }));
  const last = { request_range: { key: bytes("k"), range_end: bytes("l"), count_only: true } };

  const { responses } = await kv("Txn", {
    success: [...times(60, (outer) => ({ request_txn: { success: puts(outer) } })), last],
  });

  expect(responses).toHaveLength(61);
  expect(responses[59].response_txn.responses).toHaveLength(60);
  expect(responses[60].response_range.count).toBe("3600");
});
