import type { Operation } from "@holdfast/protocol/commands";
import type { PublishedRevisions } from "@holdfast/state-machine";
import { describe, expect, test } from "vitest";
import { NodeLocks, settled } from "./node-locks.ts";
import { bytes } from "./open-edge.ts";
import { SingleReplica } from "./single-replica.ts";

const CALL_MS = Number.POSITIVE_INFINITY;
const PATIENT = { timeoutMs: Number.POSITIVE_INFINITY, requireLeader: false };

/** Two nodes with one log, and the leases of three clients. The first node may miss changes. */
async function createFixture({ isFirstDeaf = false } = {}) {
  const replica = new SingleReplica();
  const first = new NodeLocks(isFirstDeaf ? deaf(replica) : replica);
  for (const id of [1n, 2n, 3n]) await first.grantLease(id);
  return { replica, nodes: [first, new NodeLocks(replica)] as const };
}

/** Acts like a node that receives no changes, so that its waiting calls keep waiting. */
function deaf(replica: SingleReplica): SingleReplica {
  return new Proxy(replica, {
    get: (of, name) => {
      if (name === "onRevisions") return () => undefined;
      const member: unknown = Reflect.get(of, name, of);
      return typeof member === "function" ? member.bind(of) : member;
    },
  });
}

/** Acts like a node that was disconnected and receives a snapshot instead of the missed changes. */
function cutOff(replica: SingleReplica) {
  const followers: ((revisions: PublishedRevisions) => void)[] = [];
  let isCut = false;
  const node = new Proxy(replica, {
    get: (of, name) => {
      if (name === "onRevisions") {
        return (follower: (revisions: PublishedRevisions) => void): void => {
          followers.push(follower);
          of.onRevisions((revisions) => void (isCut || follower(revisions)));
        };
      }
      const member: unknown = Reflect.get(of, name, of);
      return typeof member === "function" ? member.bind(of) : member;
    },
  });
  const cut = (): void => {
    isCut = true;
  };
  const heal = (): void => {
    isCut = false;
    const { revision, compactRevision } = replica.status();
    for (const follower of followers)
      follower({ revision, compactRevision, events: undefined, isAuthChanged: false });
  };
  return { node, cut, heal };
}

/** Returns whether a lock call has succeeded. */
async function isHeld(lock: Promise<unknown>): Promise<boolean> {
  let held = false;
  void lock.then(() => {
    held = true;
  });
  await settled();
  return held;
}

describe("a claim belongs to the last call with its lease", () => {
  test("a call that ends late does not release the lock of the next call with the same lease", async () => {
    const { nodes } = await createFixture({ isFirstDeaf: true });
    const [n1, n2] = nodes;
    const held = await n2.lock(1n);
    const end = new AbortController();
    const late = n1.lock(2n, { signal: end.signal }).catch((failure: unknown) => failure);
    await n2.untilClaimed(2n);
    const again = n2.lock(2n);
    await settled();
    const behind = n2.lock(3n);
    await n2.untilClaimed(3n);
    await n2.unlock(held.key);
    await again;

    end.abort();

    expect(await late).toMatchObject({ code: "ABORTED" });
    expect(await isHeld(behind)).toBe(false);
    await n2.unlock((await again).key);
    expect(await isHeld(behind)).toBe(true);
  });

  test("a call that has ended before it finds an existing claim does not remove it", async () => {
    const { nodes } = await createFixture();
    const [n1, n2] = nodes;
    const held = await n2.lock(1n);
    const again = n2.lock(2n);
    await n2.untilClaimed(2n);

    await expect(n1.lock(2n, { signal: AbortSignal.abort() })).rejects.toThrow();

    await n2.unlock(held.key);
    expect(await isHeld(again)).toBe(true);
  });

  test("a campaign that ends does not remove the claim if a later campaign with the same lease uses it", async () => {
    const { nodes } = await createFixture();
    const [n1, n2] = nodes;
    const first = await n1.lock(1n);
    const end = new AbortController();
    const claim = { name: bytes("m"), lease: 2n };
    const campaign = (node: NodeLocks, value: string, signal: AbortSignal) =>
      node.elections.campaign({ ...claim, value: bytes(value) }, { ...PATIENT, signal });
    const late = campaign(n1, "one", end.signal).catch((failure: unknown) => failure);
    await n2.untilClaimed(2n);
    const again = campaign(n2, "two", new AbortController().signal);
    await settled();

    end.abort();
    await late;
    await settled();
    await n2.unlock(first.key);

    const { kv } = await n2.elections.leader(bytes("m"), PATIENT);
    expect((await again).claim.lease).toBe(2n);
    expect(Buffer.from(kv.value).toString()).toBe("two");
  });

  test("a campaign removes its claim when it ends, even if an earlier campaign created the claim", async () => {
    const { nodes } = await createFixture();
    const [n1] = nodes;
    const first = await n1.lock(1n);
    const end = new AbortController();
    const campaign = (value: string, signal: AbortSignal) =>
      n1.elections.campaign(
        { name: bytes("m"), lease: 2n, value: bytes(value) },
        { ...PATIENT, signal },
      );
    void campaign("one", new AbortController().signal).catch(() => undefined);
    await n1.untilClaimed(2n);
    const again = campaign("two", end.signal).catch((failure: unknown) => failure);
    await settled();

    end.abort();
    await again;
    await settled();

    expect(await n1.claimOf(2n)).toBeUndefined();
    await n1.unlock(first.key);
  });
});

describe("a waiting call that fails does not leave a claim behind", () => {
  test("when its node stops", async () => {
    const { nodes } = await createFixture();
    const [n1, n2] = nodes;
    const held = await n2.lock(1n);
    const stopped = n1.lock(2n).catch((failure: unknown) => failure);
    await n2.untilClaimed(2n);
    const behind = n2.lock(3n);
    await n2.untilClaimed(3n);

    n1.watches.drain();

    expect(await stopped).toMatchObject({ code: "STOPPED" });
    await n2.unlock(held.key);
    expect(await isHeld(behind)).toBe(true);
  });

  test("when its node is already stopping, so that the call cannot watch the queue", async () => {
    const { nodes } = await createFixture();
    const [n1, n2] = nodes;
    const held = await n2.lock(1n);
    n1.watches.drain();

    await expect(n1.lock(2n)).rejects.toMatchObject({ code: "OVERLOADED" });

    const behind = n2.lock(3n);
    await n2.untilClaimed(3n);
    await n2.unlock(held.key);
    expect(await isHeld(behind)).toBe(true);
  });
});

test("a waiting call keeps its place while there is no leader, even if it requires one", async () => {
  const { nodes, replica } = await createFixture();
  const [n1, n2] = nodes;
  const held = await n2.lock(1n);
  const wanting = n1.lock(2n, { requireLeader: true });
  await n2.untilClaimed(2n);
  await settled();

  await n2.unlock(held.key);
  replica.loseLeader();
  await settled();
  replica.regainLeader();

  await expect(wanting).resolves.toHaveProperty("key");
});

test("a waiting call reports that its lease has ended, even if its node has missed the changes", async () => {
  const replica = new SingleReplica();
  const { node, cut, heal } = cutOff(replica);
  const [n1, n2] = [new NodeLocks(node), new NodeLocks(replica)];
  for (const id of [1n, 2n, 3n]) await n2.grantLease(id);
  await n2.lock(1n);
  const waiting = n1.lock(2n).catch((failure: Error) => failure.message);
  await n2.untilClaimed(2n);
  await settled();
  const propose = (operation: Operation) => replica.propose(operation, { deadline: CALL_MS });

  cut();
  for (const version of [1, 2]) {
    void n2.lock(3n);
    await n2.untilClaimed(3n, version);
  }
  await propose({ kind: "compact", revision: replica.status().revision });
  heal();
  await settled();
  await propose({ kind: "lease-revoke", id: 2n, expiry: undefined });

  expect(await waiting).toBe("mutex: session is expired");
});

describe("a call does not take the lock if its client has left", () => {
  test("while it checked whether it was the first in the queue", async () => {
    const { nodes, replica } = await createFixture();
    const [n1, n2] = nodes;
    const held = await n2.lock(1n);
    const end = new AbortController();
    const cancelled = n1.lock(2n, { signal: end.signal }).catch((failure: unknown) => failure);
    await n2.untilClaimed(2n);
    await settled();
    await n2.unlock(held.key);
    replica.loseLeader();
    await settled();

    end.abort();
    replica.regainLeader();

    expect(await cancelled).toMatchObject({ code: "ABORTED" });
    expect(await isHeld(n2.lock(3n))).toBe(true);
  });

  test("when the lock was free", async () => {
    const { nodes, replica } = await createFixture();
    const [n1, n2] = nodes;
    const end = new AbortController();
    replica.loseLeader();
    const cancelled = n1.lock(2n, { signal: end.signal }).catch((failure: unknown) => failure);
    await settled();

    end.abort();
    replica.regainLeader();

    expect(await cancelled).toMatchObject({ code: "ABORTED" });
    expect(await isHeld(n2.lock(3n))).toBe(true);
  });

  test("and does not release the lock of the next call with the same lease", async () => {
    const { nodes, replica } = await createFixture();
    const [n1, n2] = nodes;
    const end = new AbortController();
    replica.loseLeader();
    const cancelled = n1.lock(2n, { signal: end.signal }).catch((failure: unknown) => failure);
    const again = n2.lock(2n);
    await settled();

    end.abort();
    replica.regainLeader();
    await cancelled;
    await again;
    await settled();

    expect(await n2.claimOf(2n)).toBeDefined();
  });
});

describe("on a node with the largest allowed number of watches", () => {
  async function full() {
    const replica = new SingleReplica();
    const node = new NodeLocks(replica, { watchesMax: 0 });
    for (const id of [1n, 2n]) await node.grantLease(id);
    return { replica, node };
  }

  test("a call that has to wait for a lock is rejected, so that the client uses another node", async () => {
    const { node } = await full();
    await node.lock(1n);

    const waiting = node.lock(2n);

    await expect(waiting).rejects.toMatchObject({ code: "OVERLOADED", retryable: true });
    await settled();
    expect(await node.claimOf(2n)).toBeUndefined();
  });

  test("an observer receives the leader once, then is rejected", async () => {
    const { node } = await full();
    await node.lock(1n);
    const end = new AbortController();
    const leaders: bigint[] = [];
    const observe = async (): Promise<void> => {
      const context = { ...PATIENT, signal: end.signal };
      for await (const { kv } of node.elections.observe(bytes("m"), context)) {
        leaders.push(kv.lease);
        if (leaders.length > 1) end.abort();
      }
    };

    await expect(observe()).rejects.toMatchObject({ code: "OVERLOADED" });

    expect(leaders).toEqual([1n]);
  });
});
