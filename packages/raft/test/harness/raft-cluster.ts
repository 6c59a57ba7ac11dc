import {
  assert,
  InvariantViolation,
  type LogIndex,
  type MemberId,
  NEWEST_LEVEL,
  type Random,
  SeededRandom,
  toByteString,
} from "@holdfast/base";
import {
  type Effects,
  type Entry,
  type Epoch,
  type Fetch,
  type Input,
  LogRegressedError,
  type Membership,
  type MembershipTarget,
  type Message,
  NO_MEMBERSHIP,
  type Outcome,
  Raft,
  type RaftOptions,
  resolveRaftOptions,
  type SnapshotFetch,
} from "../../src/index.ts";
import { nameOf } from "./describe.ts";
import { bytesOf, Disk, membershipCodec, profileOf, type Write } from "./disk.ts";
import { InvariantChecker } from "./invariant-checker.ts";

/** One member: its core, its disk, and the effects that are not executed yet. */
export class Node {
  readonly id: MemberId;
  disk: Disk;
  /** `undefined` while the process is down. */
  core: Raft | undefined;
  /** The process is paused; messages to it wait. */
  asleep = false;
  /** Whether writes are durable at once. */
  writesAtOnce = false;
  /** Writes stay pending even when everything else settles. */
  stalled = false;
  /** Handed out by the core and not reported as durable. */
  writes: Write[] = [];
  fetches: Fetch[] = [];
  outcomes: Outcome[] = [];
  applied: LogIndex = 0;
  /** The core allows entries up to here to be applied. */
  applyTo: LogIndex = 0;
  /** The commit index after the previous step. */
  committed: LogIndex = 0;
  /** Sessions with peers that need a snapshot from this member. */
  readonly wanted = new Map<MemberId, Epoch>();
  /** The snapshot that the core wants to fetch. */
  snapshotFetch: SnapshotFetch | undefined;
  lives = 0;
  /** How far this member's clock is ahead of the cluster's, in ms. */
  clockSkewMs = 0;

  constructor(id: MemberId, membership: Membership) {
    this.id = id;
    this.disk = new Disk(membership);
  }

  get up(): boolean {
    return this.core !== undefined;
  }

  /** @throws Error while the process is down. */
  get raft(): Raft {
    if (this.core === undefined) throw new Error(`${nameOf(this.id)} is down`);
    return this.core;
  }
}

export interface RaftClusterOptions extends Partial<RaftOptions> {
  /** @default 3 */
  readonly members?: number;
  /**
   * For the election timeouts. With 0 nothing is random: n1 waits 1000 ms for a leader, n2 1100 ms,
   * and so on.
   *
   * @default 1
   */
  readonly seed?: number;
}

interface Change {
  readonly learners?: readonly number[];
  /** Learners to promote, each with the voter that it replaces. */
  readonly promotions?: readonly (readonly [number, number?])[];
  readonly token?: number;
}

const ROUNDS_MAX = 10_000;

/** A class with a public field, so that the explorer can compare and copy it. */
class FixedRandom implements Random {
  readonly value: number;

  constructor(value: number) {
    this.value = value;
  }

  uint32(): number {
    return this.value;
  }
}

/**
 * Raft cores with simulated network, disks and clock. Nothing happens until the test calls for it.
 */
export class RaftCluster {
  options: RaftOptions;
  /** Ordered by id. */
  nodes: readonly Node[] = [];
  /** The membership at the start. */
  readonly membership: Membership;
  now = 0;
  network: Message[] = [];
  /** Links that drop all messages, as `1>2`. */
  readonly cut = new Set<string>();
  /** Drops the messages for which this returns false. */
  delivers: (message: Message) => boolean = () => true;
  /** Whether old entries can be read from disk. */
  canReadEntries = true;
  entryReads = 0;
  /** Whether snapshots are opened and fetched at once, or only when the test calls for it. */
  snapshots: "serve" | "hold" = "serve";
  snapshotsInstalled = 0;
  /** `undefined` if the test itself breaks invariants. */
  checker: InvariantChecker | undefined = new InvariantChecker();
  readonly #seed: number;
  /** Every applied entry by index: the contents of snapshots. */
  readonly #history = new Map<LogIndex, Entry>();

  constructor(given: RaftClusterOptions = {}) {
    const { members = 3, seed = 1, ...options } = given;
    this.options = resolveRaftOptions(options);
    this.#seed = seed;
    const voters = Array.from({ length: members }, (_, at) => (at + 1) as MemberId);
    this.membership = {
      ...NO_MEMBERSHIP,
      clusterVersion: NEWEST_LEVEL,
      voters,
      profiles: voters.map(profileOf),
    };
    for (const id of voters) this.boot(this.newNode(id, this.membership));
  }

  node(id: number): Node {
    const node = this.#find(id);
    if (node === undefined) throw new Error(`there is no ${nameOf(id as MemberId)}`);
    return node;
  }

  get leader(): Node | undefined {
    const leaders = this.nodes.filter(({ core }) => core?.status().role === "leader");
    return leaders.sort((a, b) => b.raft.status().term - a.raft.status().term)[0];
  }

  /** Creates a member that has not started, in place of one with the same id. */
  newNode(id: MemberId, membership: Membership = NO_MEMBERSHIP): Node {
    const node = new Node(id, membership);
    const others = this.nodes.filter((other) => other.id !== id);
    this.nodes = [...others, node].sort((a, b) => a.id - b.id);
    return node;
  }

  /** Starts a process with an empty disk and the next id. It is not a member yet. */
  add(): Node {
    const node = this.newNode((this.nodes.length + 1) as MemberId);
    this.boot(node);
    return node;
  }

  /** Starts a process from its disk. */
  boot(node: Node): void {
    node.lives++;
    node.writes = [];
    node.fetches = [];
    node.outcomes = [];
    node.wanted.clear();
    node.snapshotFetch = undefined;
    node.applied = node.disk.stateIndex;
    node.applyTo = node.applied;
    this.#guarded(node, () => {
      node.core = new Raft({
        id: node.id,
        options: this.options,
        random: this.#randomOf(node),
        membershipCodec,
        restored: node.disk.restore(),
        now: this.now + node.clockSkewMs,
      });
      node.committed = node.core.status().commit;
    });
  }

  restart(id: number): void {
    this.boot(this.node(id));
  }

  /** Loses all writes that are not durable. */
  crash(id: number): void {
    const node = this.node(id);
    node.core = undefined;
    node.writes = [];
  }

  /** Passes one batch of inputs to a member and executes their effects. */
  step(id: number, ...inputs: readonly Input[]): void {
    const node = this.node(id);
    this.#guarded(node, () => {
      for (const input of inputs) {
        if (node.up && input.kind === "state-durable") {
          node.disk.stateIndex = Math.max(node.disk.stateIndex, input.index);
        }
        node.core?.step(this.now + node.clockSkewMs, input);
      }
      this.#collect(node);
    });
  }

  /** Makes the oldest writes durable and reports the last of them. */
  persist(id: number, count = Number.POSITIVE_INFINITY): void {
    const node = this.node(id);
    const done = node.writes.splice(0, count);
    for (const write of done) {
      node.disk.take(write);
      if (write.install === undefined) continue;
      node.applied = write.install.last.index;
      this.snapshotsInstalled++;
    }
    const last = done.at(-1);
    if (last === undefined) return;
    this.step(id, { kind: "persisted", seq: last.seq });
    this.#apply(node);
  }

  /** Delivers the matching messages in flight. */
  deliver(matches: (message: Message) => boolean = () => true): void {
    const due = this.network.filter(matches);
    this.network = this.network.filter((message) => !due.includes(message));
    for (const message of due) this.receive(message);
  }

  /** Delivers a message, which need not be in flight. */
  receive(message: Message): void {
    if (this.#find(message.to) === undefined || !this.delivers(message)) return;
    this.step(message.to, { kind: "message", message });
  }

  /** Delivers messages, completes writes and reads until none are left. */
  settle(): void {
    for (let round = 0; round < ROUNDS_MAX; round++) {
      const awake = this.nodes.filter(({ up, asleep }) => up && !asleep);
      const writing = awake.filter(({ writes, stalled }) => !stalled && writes.length > 0);
      const reading = awake.filter(({ fetches }) => fetches.length > 0);
      const isDue = ({ to }: Message) => this.#find(to)?.asleep !== true;
      if (writing.length + reading.length === 0 && !this.network.some(isDue)) return;
      this.deliver(isDue);
      for (const { id } of writing) this.persist(id);
      for (const { id } of reading) this.readEntries(id);
    }
    throw new Error("the cluster does not settle");
  }

  /** Completes the oldest reads of entries that the core no longer caches. */
  readEntries(id: number, count = Number.POSITIVE_INFINITY): void {
    const node = this.node(id);
    for (const { fetchId, ...range } of node.fetches.splice(0, count)) {
      this.entryReads++;
      const entries = this.canReadEntries ? node.disk.read(range) : undefined;
      this.step(id, { kind: "entries-fetched", fetchId, entries });
    }
  }

  /** Opens snapshots at the applied index for all peers that need one. */
  openSnapshots(id: number): void {
    const node = this.node(id);
    const wanted = [...node.wanted];
    node.wanted.clear();
    for (const [peer, epoch] of wanted) {
      this.step(id, { kind: "snapshot-opened", peer, epoch, index: node.applied });
    }
  }

  /** Completes the download of a snapshot. */
  stageSnapshot(id: number): void {
    const node = this.node(id);
    const { snapshotFetch } = node;
    node.snapshotFetch = undefined;
    if (snapshotFetch === undefined) return;
    this.step(id, { kind: "snapshot-staged", meta: snapshotFetch.meta });
  }

  /** Passes the time to all members whose deadline has passed. */
  tick(): void {
    for (const { id, core, asleep, clockSkewMs } of this.nodes) {
      const isDue = core !== undefined && !asleep && this.now + clockSkewMs >= core.nextDeadline();
      if (isDue) this.step(id, { kind: "tick" });
    }
  }

  /** Advances the clock in steps, with all ticks, messages and writes. */
  advance(ms: number, stepMs = 10): void {
    const end = this.now + ms;
    while (this.now < end) {
      this.now = Math.min(end, this.now + stepMs);
      this.tick();
      this.settle();
    }
  }

  /** Advances the clock until there is a leader, or until member `id` leads. */
  elect(id?: number): Node {
    for (let round = 0; round < 100; round++) {
      const { leader } = this;
      if (leader !== undefined && (id === undefined || leader.id === id)) return leader;
      this.advance(100);
    }
    throw new Error("no leader was elected");
  }

  propose(id: number, text: string, token = 1): void {
    this.step(id, { kind: "propose", proposals: [{ token, payload: bytesOf(text) }] });
  }

  /** Requests a membership change at member `id`. */
  change(
    id: number,
    voters: readonly number[],
    { learners = [], promotions = [], token = 900 }: Change = {},
  ): void {
    const target: MembershipTarget = {
      voters: voters as MemberId[],
      learners: learners as MemberId[],
      promotions: promotions.map(([learner, replaces]) => ({
        learner: learner as MemberId,
        replaces: replaces as MemberId | undefined,
      })),
      profiles: ([...voters, ...learners] as MemberId[]).map(profileOf),
    };
    const basedOn = this.node(id).raft.status().membershipIndex;
    this.step(id, { kind: "change-membership", token, basedOn, target });
  }

  transfer(id: number, to: number | undefined, token = 800): void {
    this.step(id, { kind: "transfer-leadership", token, to: to as MemberId | undefined });
  }

  /** The proposals that a member has applied, including those in its snapshot. */
  applied(id: number): readonly string[] {
    return Array.from({ length: this.node(id).applied }, (_, at) => this.#history.get(at + 1))
      .filter((entry) => entry?.kind === "commands")
      .map((entry) => toByteString(entry?.payload ?? new Uint8Array()));
  }

  /** Called before the effects of a step are executed. */
  protected onEffects(_node: Node, _effects: Effects): void {}

  protected onApplied(_node: Node, _entries: readonly Entry[]): void {}

  /** Called for reads of old entries and snapshots that the core asks for. */
  protected onRequests(_node: Node, _effects: Effects): void {}

  /** Called if a core stops because of a broken invariant or lost entries. */
  protected onStop(_node: Node, failure: Error): void {
    throw failure;
  }

  #find(id: number): Node | undefined {
    return this.nodes.find((node) => node.id === id);
  }

  #randomOf({ id, lives }: Node): Random {
    if (this.#seed > 0) return new SeededRandom(this.#seed * 1000 + id + (lives - 1) * 7919);
    // Request ids differ after each restart.
    return new FixedRandom(Math.ceil(((id - 1) / 10) * 2 ** 32) + (lives << 12));
  }

  #guarded(node: Node, work: () => void): void {
    try {
      work();
    } catch (error) {
      const isStop = error instanceof InvariantViolation || error instanceof LogRegressedError;
      if (!isStop) throw error;
      this.onStop(node, error);
    }
  }

  #collect(node: Node): void {
    const effects = node.core?.takeEffects();
    if (effects === undefined) return;
    const { transitions, messages, persist } = effects;
    for (const transition of transitions) this.checker?.transition(node.id, transition);
    for (const message of messages) this.checker?.sent(message);
    this.onEffects(node, effects);
    this.network.push(...messages.filter(({ from, to }) => !this.cut.has(`${from}>${to}`)));
    node.outcomes.push(...effects.outcomes);
    if (persist !== undefined) node.writes.push(persist);
    this.#checkCommit(node);
    node.applyTo = effects.applyTo;
    this.#apply(node);
    node.fetches.push(...effects.fetches);
    for (const { peer, epoch } of effects.snapshotsWanted) node.wanted.set(peer, epoch);
    node.snapshotFetch = effects.snapshotFetch ?? node.snapshotFetch;
    this.onRequests(node, effects);
    if (node.writesAtOnce) this.persist(node.id);
    if (this.snapshots === "hold") return;
    this.openSnapshots(node.id);
    this.stageSnapshot(node.id);
  }

  #checkCommit(node: Node): void {
    const { commit, role, membership, term } = node.raft.status();
    const rose = commit > node.committed;
    node.committed = commit;
    if (role !== "leader" || !rose) return;
    const diskOf = (id: MemberId) => this.#find(id)?.disk;
    this.checker?.committed(node.id, { index: commit, term }, membership, diskOf);
  }

  /** While a snapshot is being installed, nothing can be applied. */
  #apply(node: Node): void {
    if (!node.up || node.writes.some(({ install }) => install !== undefined)) return;
    const entries: Entry[] = [];
    for (; node.applied < node.applyTo; node.applied++) {
      const entry = node.disk.entryAt(node.applied + 1);
      assert(entry !== undefined, "applied entries are durable");
      this.checker?.applied(node.id, entry);
      this.#history.set(entry.index, entry);
      entries.push(entry);
    }
    if (entries.length > 0) this.onApplied(node, entries);
  }
}
