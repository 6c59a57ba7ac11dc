import { below, type Random } from "@holdfast/base";
import { type FuzzTarget, pick, scenarioTarget } from "@holdfast/base/fuzz";
import type { Message } from "../../src/index.ts";
import { RaftCluster } from "../harness/raft-cluster.ts";
import { isExpectedStop } from "../stops.ts";

const MESSAGES_EACH = 10;
const MEMBERS = 3;
/** Extreme values that the wire format can carry. */
const NUMBERS = [0, 1, 2, 2 ** 31, 2 ** 32, 2 ** 48, 2 ** 53 - 2, 2 ** 53 - 1];

/**
 * Records real messages and changes one or two fields of each to another encodable value. A member
 * must drop invalid messages and tolerate delayed or duplicate ones. It may stop only for failures
 * in `stops.ts`.
 */
function attack(random: Random): void {
  const cluster = runningCluster(random);
  const recorded = record(cluster);
  for (let sent = 0; sent < MESSAGES_EACH; sent++) {
    try {
      act(cluster, random);
      const message = edited(random, pick(random, recorded)) as Message;
      cluster.step(message.to, { kind: "message", message });
      for (const { id, raft } of cluster.nodes) {
        if (raft.status().term > Number.MAX_SAFE_INTEGER)
          throw new Error(`${id} is in a term beyond 2^53`);
        raft.checkExpensiveInvariants();
      }
    } catch (error) {
      if (isExpectedStop(error)) return;
      throw error;
    }
    // The test cannot install a snapshot that nobody created.
    if (cluster.nodes.some(({ writes }) => writes.some(({ install }) => install !== undefined)))
      return;
  }
}

function runningCluster(random: Random): RaftCluster {
  const cluster = new RaftCluster({
    members: MEMBERS,
    seed: below(random, 1_000),
    ...{ trailingEntries: 0, trailingBytes: 1, retainBytesMax: 4 },
  });
  cluster.snapshots = "hold";
  // Only a quorum of honest members guarantees the invariants.
  cluster.checker = undefined;
  for (let at = 0; at < 4; at++) cluster.propose(cluster.elect().id, "x");
  return cluster;
}

/** Records all messages from now on, and runs the cluster for a short time. */
function record(cluster: RaftCluster): Message[] {
  const recorded: Message[] = [...cluster.network];
  cluster.delivers = (message) => {
    recorded.push(message);
    return true;
  };
  cluster.settle();
  cluster.step(2, { kind: "tick" });
  cluster.advance(250);
  return recorded;
}

function act(cluster: RaftCluster, random: Random): void {
  const { leader } = cluster;
  switch (below(random, 5)) {
    case 0:
      if (leader !== undefined) cluster.propose(leader.id, "y");
      break;
    case 1:
      if (leader !== undefined) cluster.transfer(leader.id, 1 + below(random, MEMBERS));
      break;
    case 2:
      cluster.advance(below(random, 2_500), 50);
      break;
    case 3:
      cluster.persist(1 + below(random, MEMBERS));
      break;
    default:
      cluster.settle();
  }
}

function edited(random: Random, message: Message): unknown {
  const once = edit(random, message);
  return below(random, 3) === 0 ? edit(random, once) : once;
}

function edit(random: Random, value: unknown): unknown {
  switch (typeof value) {
    case "number":
      return below(random, 2) === 0
        ? pick(random, NUMBERS)
        : Math.max(0, value + below(random, 7) - 3);
    case "boolean":
      return !value;
    case "object":
      if (value === null || value instanceof Uint8Array) return value;
      return Array.isArray(value) ? editList(random, value) : editRecord(random, value);
    default:
      return value;
  }
}

function editList(random: Random, list: readonly unknown[]): unknown[] {
  const at = below(random, list.length + 1);
  switch (below(random, 3)) {
    case 0:
      return list.filter((_, index) => index !== at);
    case 1:
      return [...list.slice(0, at), ...list.slice(at - 1)];
    default:
      return list.map((item, index) => (index === at ? edit(random, item) : item));
  }
}

/**
 * The connection verifies sender and receiver (`isAddressed` in transport), so they stay as they
 * are.
 */
function editRecord(random: Random, record: object): object {
  const fields = Object.entries(record).filter(([name]) => !FIXED.has(name));
  if (fields.length === 0) return record;
  const [name, value] = pick(random, fields);
  return { ...record, [name]: edit(random, value) };
}

const FIXED: ReadonlySet<string> = new Set(["kind", "from", "to", "payload", "profiles", "id"]);

export const HOSTILE_TARGETS: readonly FuzzTarget[] = [
  scenarioTarget({ name: "hostile-peer", inputCount: 100, runScenario: attack }),
];
