import { below, InvariantViolation, type MemberId, SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import type { Entry, EntryId, EntryKind, Membership, Message } from "../../src/index.ts";
import { RaftCluster } from "../harness/raft-cluster.ts";
import { isExpectedStop } from "../stops.ts";

const SEEDS = 600;
const MESSAGES_EACH = 12;
const KINDS: readonly Message["kind"][] = [
  ...(["pre-vote-request", "pre-vote-response", "vote-request", "vote-response"] as const),
  ...(["append-request", "append-request", "append-accepted", "append-rejected"] as const),
  ...(["heartbeat-request", "heartbeat-response", "leader-durable", "snapshot-offer"] as const),
  ...(["read-index-request", "read-index-response", "timeout-now"] as const),
];

/** Creates messages of every kind with random numbers close to valid ones. */
class HostilePeer {
  readonly #random: SeededRandom;
  readonly #cluster: RaftCluster;

  constructor(seed: number, cluster: RaftCluster) {
    this.#random = new SeededRandom(seed);
    this.#cluster = cluster;
  }

  below(count: number): number {
    return below(this.#random, count);
  }

  /** The message has the fields of all kinds. */
  message(to: MemberId): Message {
    const { term, lastIndex, leader } = this.#cluster.node(to).raft.status();
    const index = (): number => Math.max(0, lastIndex - 3 + this.below(8));
    const someTerm = (): number => Math.max(0, term - 1 + this.below(4));
    const id = (): EntryId => ({ term: someTerm(), index: index() });
    const stranger = this.below(4) === 0 || leader === undefined;
    const prev = this.below(2) === 0 ? id() : { term, index: lastIndex };
    const message = {
      kind: KINDS[this.below(KINDS.length)],
      ...{ from: stranger ? 1 + this.below(6) : leader, to, term: someTerm() },
      ...{ last: id(), granted: this.below(2) === 0, transfer: this.below(2) === 0 },
      ...{ epoch: this.below(4), round: this.below(6), prev, entries: this.#entries(prev, term) },
      ...{ commit: index(), floor: index(), match: index(), rejected: index(), hint: id() },
      ...{ id: this.below(5), index: this.below(2) === 0 ? undefined : index() },
      meta: { last: id(), membership: this.#membership() },
    };
    return message as unknown as Message;
  }

  #entries(prev: EntryId, term: number): Entry[] {
    const kinds: readonly EntryKind[] = ["noop", "commands", "membership"];
    return Array.from({ length: this.below(4) }, (_, at) => ({
      term: Math.max(0, term - 1 + this.below(3)),
      index: prev.index + 1 + at + (this.below(8) === 0 ? this.below(3) - 1 : 0),
      kind: kinds[this.below(kinds.length)] ?? "noop",
      payload: new TextEncoder().encode(
        this.below(3) === 0 ? "no membership" : JSON.stringify(this.#membership()),
      ),
    }));
  }

  #membership(): Membership {
    const { membership } = this.#cluster;
    const voters = [[], [1, 2], [1, 2, 3], [2, 1]][this.below(4)] as MemberId[];
    const outgoing = [[], [3]][this.below(2)] as MemberId[];
    return {
      ...membership,
      voters,
      outgoing,
      autoLeave: outgoing.length > 0 && this.below(2) === 0,
    };
  }
}

/** The unexpected failure that hostile messages caused, if any. */
function stoppedBy(seed: number): string | undefined {
  const options = { trailingEntries: 0, trailingBytes: 1, retainBytesMax: 4 };
  const cluster = new RaftCluster({ seed, ...options });
  cluster.snapshots = "hold";
  // Only a quorum of honest members guarantees the invariants.
  cluster.checker = undefined;
  const peer = new HostilePeer(seed, cluster);
  for (let at = 0; at < 4; at++) cluster.propose(cluster.elect().id, "x");
  if (peer.below(2) === 0) cluster.settle();
  if (peer.below(2) === 0) cluster.step(1, { kind: "state-durable", index: 3 });
  for (let sent = 0; sent < MESSAGES_EACH; sent++) {
    const to = (1 + peer.below(3)) as MemberId;
    try {
      cluster.step(to, { kind: "message", message: peer.message(to) });
      cluster.stageSnapshot(to);
      cluster.node(to).raft.checkExpensiveInvariants();
    } catch (error) {
      return unexpectedStop(error);
    }
    // The test cannot install a snapshot that nobody created.
    if (cluster.node(to).writes.some(({ install }) => install !== undefined)) return undefined;
    if (peer.below(3) === 0) cluster.persist(to);
  }
  return undefined;
}

/** The broken invariant, unless a hostile peer can break it. */
function unexpectedStop(failure: unknown): string | undefined {
  if (isExpectedStop(failure)) return undefined;
  if (failure instanceof InvariantViolation) return failure.message;
  throw failure;
}

test("hostile messages break only the expected invariants", { timeout: 60_000 }, () => {
  const causes = new Set<string>();
  for (let seed = 1; seed <= SEEDS; seed++) {
    const cause = stoppedBy(seed);
    if (cause !== undefined) causes.add(cause);
  }

  expect([...causes]).toEqual([]);
});
