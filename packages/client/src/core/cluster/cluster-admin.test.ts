import { expect, test, vi } from "vitest";
import { ManualClock } from "../../../test/manual-time.ts";
import { RequestError, type RequestErrorDetails } from "../base/request-error.ts";
import type { ClusterMember } from "./cluster-admin.ts";
import { type AdminNode, ClusterAdmin } from "./cluster-admin.ts";
import type { PrefixSizes } from "./prefix-sizes.ts";

const MEMBER: ClusterMember = {
  id: 1,
  name: "n1",
  peerAddress: "a:2380",
  clientAddress: "a:2379",
  isStarted: true,
  isLearner: false,
  becomesVoter: false,
  replaces: undefined,
  isConnected: true,
  zone: "",
};
const REMOVE = { kind: "remove", id: 1 } as const;
const DONE = { id: 1, members: [] };
const SIZES: PrefixSizes = {
  total: { keys: 0, liveBytes: 0, historyBytes: 0, modRevision: 0 },
  largest: [],
  omitted: 0,
  isPartial: false,
  isEstimated: false,
  isStale: false,
};
const CALL = { timeoutMs: 1000 };

/** Fails with the given errors, one for each call, and then succeeds. */
class FakeNode implements AdminNode {
  readonly address: string;
  readonly asked: string[] = [];
  readonly #failures: Partial<RequestErrorDetails>[];
  members = (): Promise<readonly ClusterMember[]> => Promise.resolve([MEMBER]);

  constructor(address: string, ...failures: readonly Partial<RequestErrorDetails>[]) {
    this.address = address;
    this.#failures = [...failures];
  }

  change(): Promise<typeof DONE> {
    return this.#respond("change", DONE);
  }

  moveLeader(): Promise<number> {
    return this.#respond("move", 2);
  }

  measurePrefixes(): Promise<PrefixSizes> {
    return this.#respond("measure", SIZES);
  }

  close(): void {
    this.asked.push("close");
  }

  async #respond<Answer>(what: string, response: Answer): Promise<Answer> {
    this.asked.push(what);
    const failure = this.#failures.shift();
    if (failure === undefined) return response;
    throw failed(failure);
  }
}

function failed(given: Partial<RequestErrorDetails>): RequestError {
  const details = { code: "UNAVAILABLE", message: "it broke", retryable: true } as const;
  return new RequestError({ ...details, outcome: "unknown", ...given });
}

function adminOf(...nodes: readonly FakeNode[]): { admin: ClusterAdmin; clock: ManualClock } {
  const clock = new ManualClock();
  return { admin: new ClusterAdmin(nodes, { clock }), clock };
}

/** Advances the clock until `work` is settled. */
async function settled<Answer>(work: Promise<Answer>, clock: ManualClock): Promise<Answer> {
  let isOver = false;
  const end = (): void => {
    isOver = true;
  };
  work.then(end, end);
  for (let round = 0; round < 1000 && !isOver; round++) {
    for (let task = 0; task < 20; task++) await Promise.resolve();
    if (!isOver) clock.step(clock.now() + 50);
  }
  return work;
}

test("a change is sent to the first node that replies, and only to that one", async () => {
  const [hung, live] = [new FakeNode("a:1"), new FakeNode("b:1")];
  hung.members = () => new Promise(() => undefined);
  const { admin } = adminOf(hung, live);

  expect(await admin.change(REMOVE, CALL)).toEqual(DONE);

  expect(admin.endpoint).toBe("b:1");
  expect([hung.asked, live.asked]).toEqual([[], ["change"]]);
});

test("the timeout includes the search for a node that replies", async () => {
  const node = new FakeNode("a:1");
  const { admin, clock } = adminOf(node);
  node.members = () => new Promise((resolve) => clock.timer(400, () => resolve([MEMBER])));
  const change = vi.spyOn(node, "change");

  await settled(admin.change(REMOVE, CALL), clock);

  expect(change).toHaveBeenCalledWith(REMOVE, { timeoutMs: 600 });
});

test("a request that was certainly not applied is retried", async () => {
  const node = new FakeNode(
    "a:1",
    { code: "NO_LEADER", outcome: "not-applied" },
    { code: "UNAVAILABLE", outcome: "not-applied" },
  );
  const { admin, clock } = adminOf(node);

  expect(await settled(admin.change(REMOVE, CALL), clock)).toEqual(DONE);
  expect(node.asked).toEqual(["change", "change", "change"]);
});

test("a request that may have been applied is never retried", async () => {
  const node = new FakeNode("a:1", { code: "UNAVAILABLE", outcome: "unknown" });
  const { admin, clock } = adminOf(node);

  await expect(settled(admin.change(REMOVE, CALL), clock)).rejects.toMatchObject({
    code: "UNAVAILABLE",
    outcome: "unknown",
  });
  expect(node.asked).toEqual(["change"]);
});

test("a permanent error is returned immediately", async () => {
  const rejected = {
    code: "LEARNER_NOT_READY",
    outcome: "not-applied",
    message: "it lags",
  } as const;
  const { admin, clock } = adminOf(new FakeNode("a:1", rejected));

  await expect(settled(admin.change(REMOVE, CALL), clock)).rejects.toMatchObject(rejected);
});

test("if no node replies in time, the error has each node's reason", async () => {
  const [a, b, c] = [new FakeNode("a:1"), new FakeNode("b:1"), new FakeNode("c:1")];
  const unreachable = { outcome: "not-applied", message: "a:1: connection refused" } as const;
  a.members = () => Promise.reject(failed(unreachable));
  b.members = () => Promise.reject(failed({ code: "NO_LEADER", message: "no leader" }));
  c.members = () => Promise.resolve([]);
  const { admin, clock } = adminOf(a, b, c);

  const failure = await settled(admin.moveLeader(undefined, CALL), clock).catch((thrown) => thrown);
  expect(failure).toMatchObject({ code: "TIMEOUT", outcome: "not-applied" });
  expect(failure).toMatchInlineSnapshot(
    `[RequestError: no response within 1000 ms: a:1: connection refused; b:1: no leader; c:1: the node has not joined a cluster yet]`,
  );
});

test("if the last request has too little time, the error has the previous request's reason", async () => {
  const [down, node] = [new FakeNode("b:1"), new FakeNode("a:1")];
  down.members = () =>
    Promise.reject(
      failed({ code: "UNAVAILABLE", outcome: "not-applied", message: "connection refused" }),
    );
  const reasons = [
    { code: "NO_LEADER", message: "no leader" },
    { code: "TIMEOUT", message: "no response" },
  ] as const;
  let calls = 0;
  node.members = () => Promise.reject(failed({ outcome: "not-applied", ...reasons[calls++] }));
  const { admin, clock } = adminOf(down, node);

  const failure = await settled(admin.members(CALL), clock).catch((thrown) => thrown);
  expect(failure).toMatchObject({ code: "TIMEOUT", outcome: "not-applied" });
  expect(failure).toMatchInlineSnapshot(
    `[RequestError: no response within 1000 ms: b:1: connection refused; a:1: no leader]`,
  );
});

test("close() closes all connections", () => {
  const nodes = [new FakeNode("a:1"), new FakeNode("b:1")];

  adminOf(...nodes).admin.close();

  expect(nodes.map(({ asked }) => asked)).toEqual([["close"], ["close"]]);
});
