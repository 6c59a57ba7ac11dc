import { assert, type MemberId, SeededRandom, type StoreId, toByteString } from "@holdfast/base";
import {
  type Effects,
  type Input,
  type Membership,
  type MembershipCodec,
  NO_ENTRY,
  NO_HARD_STATE,
  NO_MEMBERSHIP,
  Raft,
  resolveRaftOptions,
} from "@holdfast/raft";

const IDS = [1, 2, 3] as const;
const STATE_DURABLE_EVERY = 4_096;
/**
 * Simulated time between two batches, in ms: short, so that there are many batches between two
 * heartbeats, as under load.
 */
const ROUND_MS = 0.2;
const ELECTED_WITHIN_MS = 10_000;

const membershipCodec: MembershipCodec = {
  encode: (membership) => Uint8Array.from(JSON.stringify(membership), (c) => c.charCodeAt(0)),
  decode: (bytes) => JSON.parse(toByteString(bytes)) as Membership,
};

interface Core {
  readonly raft: Raft;
  inputs: Input[];
  stateDurable: number;
}

/**
 * Three Raft cores that pass messages in arrays. Writes are durable at once, so only the cost of
 * Raft remains.
 */
export class JoinedCores {
  readonly #cores: readonly Core[];
  #now = 0;
  #token = 0;

  constructor() {
    const voters = IDS.map((id) => id as MemberId);
    const profiles = voters.map((id) => ({
      ...{ id, name: `n${id}`, storeId: `${id}` as StoreId },
      ...{ peerAddress: "", clientAddress: "" },
    }));
    const membership: Membership = { ...NO_MEMBERSHIP, voters, profiles };
    const log = { compacted: NO_ENTRY, termRuns: [], lastIndex: 0, commit: 0 };
    this.#cores = voters.map((id) => ({
      raft: new Raft({
        id,
        options: resolveRaftOptions(),
        random: new SeededRandom(id),
        membershipCodec,
        restored: { hardState: NO_HARD_STATE, log, membership, memberships: [] },
        now: 0,
      }),
      inputs: [],
      stateDurable: 0,
    }));
  }

  /** The leader's commit index, or 0 without a leader. */
  get committed(): number {
    return this.#leader?.raft.status().commit ?? 0;
  }

  elect(): void {
    while (this.#leader === undefined) {
      assert(this.#now < ELECTED_WITHIN_MS, "three connected cores elect a leader");
      this.#now += 10;
      for (const { inputs } of this.#cores) inputs.push({ kind: "tick" });
      this.#settle();
    }
  }

  /** Proposes the payloads in one batch and processes all messages that follow. */
  propose(payloads: readonly Uint8Array[]): void {
    const leader = this.#leader;
    assert(leader !== undefined, "there must be a leader");
    this.#now += ROUND_MS;
    const proposals = payloads.map((payload) => ({ token: ++this.#token, payload }));
    leader.inputs.push({ kind: "propose", proposals });
    for (const { raft, inputs } of this.#cores) {
      if (raft.nextDeadline() <= this.#now) inputs.push({ kind: "tick" });
    }
    this.#settle();
  }

  get #leader(): Core | undefined {
    return this.#cores.find(({ raft }) => raft.status().role === "leader");
  }

  #settle(): void {
    while (this.#cores.some(({ inputs }) => inputs.length > 0)) {
      for (const core of this.#cores) if (core.inputs.length > 0) this.#step(core);
    }
  }

  #step(core: Core): void {
    const { inputs } = core;
    core.inputs = [];
    for (const input of inputs) core.raft.step(this.#now, input);
    const effects = core.raft.takeEffects();
    if (effects !== undefined) this.#executeEffects(core, effects);
  }

  #executeEffects(core: Core, { persist, messages, applyTo }: Effects): void {
    if (persist !== undefined) core.inputs.push({ kind: "persisted", seq: persist.seq });
    for (const message of messages) {
      this.#cores[message.to - 1]?.inputs.push({ kind: "message", message });
    }
    if (applyTo < core.stateDurable + STATE_DURABLE_EVERY) return;
    core.stateDurable = applyTo;
    core.inputs.push({ kind: "state-durable", index: applyTo });
  }
}
