import { below, SeededRandom } from "@holdfast/base";
import type { Message } from "../../src/index.ts";
import { type Node, RaftCluster } from "../harness/raft-cluster.ts";

const PEER_EVENTS = ["peer-connected", "peer-disconnected", "peer-gone"] as const;
const NETWORK_STEPS = 250;
const DEEP_CHECK_STEPS = 10;
const MEMBERS = [3, 5, 1, 2, 4, 3];
/** A process outside the cluster, which membership changes may add. */
const SPARES = 1;

/**
 * Runs cores with random faults: lost, duplicate and reordered messages, broken links, crashes,
 * compaction, and false reports about peers, during membership changes and leadership transfers.
 * Throws if the cluster violates an invariant (`invariant-checker.ts`), or if a read could miss an
 * entry committed before it.
 */
export class RandomFaults {
  readonly cluster: RaftCluster;
  readonly #random: SeededRandom;
  /** The lowest valid read index by member and token. */
  readonly #reads = new Map<string, number>();
  #lossPercent = 0;
  #committed = 0;
  #tokens = 0;

  constructor(seed: number) {
    this.#random = new SeededRandom(seed);
    this.cluster = new RaftCluster({
      members: MEMBERS[seed % MEMBERS.length] ?? 3,
      seed,
      appendBytesMax: 50 + this.#below(400),
      inFlightMessagesMax: 1 + this.#below(4),
      inFlightBytesMax: 100 + this.#below(800),
      cacheBytesMax: 1 + this.#below(400),
      trailingEntries: this.#below(6),
      uncommittedBytesMax: 200 + this.#below(4000),
      pendingReadsMax: 20,
    });
    for (let added = 0; added < SPARES; added++) this.cluster.add();
  }

  run(steps: number): void {
    for (let step = 0; step < steps; step++) {
      if (step % NETWORK_STEPS === 0) this.#changeNetwork();
      if (step % DEEP_CHECK_STEPS === 0)
        for (const { core } of this.cluster.nodes) core?.checkExpensiveInvariants();
      this.#act();
      this.#check();
    }
  }

  /**
   * Ends all faults. Returns whether a leader then commits a proposal and the logs of all members
   * are equal.
   */
  runUntilRecovered(): boolean {
    const { cluster } = this;
    cluster.cut.clear();
    for (const { id, up } of cluster.nodes) if (!up) cluster.restart(id);
    for (let round = 0; round < 200; round++) {
      cluster.advance(100);
      this.#check();
      const { leader } = cluster;
      if (leader === undefined) continue;
      cluster.propose(leader.id, "healed", ++this.#tokens);
      cluster.settle();
      cluster.advance(200);
      const { commit, membership } = leader.raft.status();
      const members = [...membership.voters, ...membership.learners];
      const ends = members.map((id) => cluster.node(id).raft.status());
      if (ends.every((end) => end.commit === commit && end.lastIndex === commit)) return true;
    }
    return false;
  }

  #act(): void {
    const dice = this.#below(200);
    const node = this.#anyNode();
    if (dice < 90) this.#deliverSome();
    else if (dice < 126) this.#completeDiskRequests();
    else if (dice < 160) this.#passTime();
    else if (dice < 176) this.#propose();
    else if (dice < 184) this.#read(node);
    else if (dice < 188) this.cluster.step(node.id, { kind: "state-durable", index: node.applied });
    else if (dice < 192) this.#reportPeerEvent(node);
    else if (dice < 193) this.#changeMembership();
    else if (dice < 194) this.#transfer();
    else this.#crashOrRestart(node);
  }

  #changeNetwork(): void {
    const { cut, nodes } = this.cluster;
    this.#lossPercent = [0, 2, 10, 30][this.#below(4)] ?? 0;
    cut.clear();
    const lone = this.#anyNode();
    if (this.#below(2) === 0) return;
    for (const { id } of nodes) {
      if (this.#below(3) > 0) cut.add(`${lone.id}>${id}`);
      if (this.#below(3) > 0) cut.add(`${id}>${lone.id}`);
    }
  }

  #deliverSome(): void {
    const { network } = this.cluster;
    for (let count = 1 + this.#below(6); count > 0 && network.length > 0; count--) {
      const at = this.#below(3) > 0 ? 0 : this.#below(network.length);
      const isDuplicate = this.#below(30) === 0;
      const [message] = isDuplicate ? [network[at]] : network.splice(at, 1);
      if (message !== undefined) this.#deliver(message);
    }
  }

  #deliver(message: Message): void {
    if (this.#below(100) >= this.#lossPercent) this.cluster.receive(message);
  }

  #completeDiskRequests(): void {
    const busy = this.cluster.nodes.filter((node) => node.writes.length + node.fetches.length > 0);
    const node = busy[this.#below(busy.length + 1)];
    if (node === undefined) return;
    this.cluster.persist(node.id, 1 + this.#below(3));
    this.cluster.readEntries(node.id, 1);
  }

  #passTime(): void {
    this.cluster.now += this.#below(this.#below(20) === 0 ? 800 : 25);
    this.cluster.tick();
  }

  #propose(): void {
    for (const { id, core } of this.cluster.nodes) {
      if (core?.status().role !== "leader") continue;
      this.#tokens++;
      this.cluster.propose(id, `p${this.#tokens}`.padEnd(this.#below(60), "."), this.#tokens);
    }
  }

  #read({ id, up }: Node): void {
    if (!up) return;
    this.#tokens++;
    this.#reads.set(`${id}/${this.#tokens}`, this.#committed);
    this.cluster.step(id, { kind: "read-index", token: this.#tokens });
  }

  /** Gives each process a random place: voter, learner, or none. */
  #changeMembership(): void {
    const { leader, nodes } = this.cluster;
    if (leader === undefined) return;
    const places = nodes.map(({ id }) => ({ id, place: this.#below(5) }));
    const voters = places.filter(({ place }) => place > 1).map(({ id }) => id);
    const learners = places.filter(({ place }) => place === 1).map(({ id }) => id);
    if (voters.length > 0) this.cluster.change(leader.id, voters, { learners });
  }

  #transfer(): void {
    const { leader } = this.cluster;
    if (leader !== undefined) this.cluster.transfer(leader.id, this.#anyNode().id);
  }

  #reportPeerEvent({ id }: Node): void {
    const kind = PEER_EVENTS[this.#below(PEER_EVENTS.length)] ?? "peer-connected";
    this.cluster.step(id, { kind, peer: this.#anyNode().id });
  }

  #crashOrRestart({ id, up }: Node): void {
    if (!up) this.cluster.restart(id);
    else if (this.#below(3) === 0) this.cluster.crash(id);
  }

  #check(): void {
    for (const { id, core, outcomes } of this.cluster.nodes) {
      if (core === undefined) continue;
      this.#committed = Math.max(this.#committed, core.status().commit);
      for (const outcome of outcomes.splice(0)) {
        if (outcome.kind !== "read-ready") continue;
        const least = this.#reads.get(`${id}/${outcome.token}`) ?? 0;
        if (outcome.index >= least) continue;
        throw new Error(`a read at ${id} may see ${outcome.index}, but ${least} was committed`);
      }
    }
  }

  #anyNode(): Node {
    return this.cluster.node(1 + this.#below(this.cluster.nodes.length));
  }

  #below(limit: number): number {
    return below(this.#random, limit);
  }
}
