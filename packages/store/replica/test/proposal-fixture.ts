import { fromByteString, type MemberId, SeededRandom, type StoreId } from "@holdfast/base";
import {
  batchOfEntry,
  decodeBatch,
  decodeBatchHeader,
  type Operation,
  type OperationResult,
} from "@holdfast/protocol/commands";
import { type Input, NO_MEMBERSHIP, type Outcome, type RaftStatus } from "@holdfast/raft";
import type { ProposalPolicy } from "../src/disk-space/full-disk-policy.ts";
import { MemberLevels } from "../src/levels/member-levels.ts";
import { Appender } from "../src/propose/appender.ts";
import { NodeSession } from "../src/propose/node-session.ts";
import { Proposer } from "../src/propose/proposer.ts";
import { PhaseTimes } from "../src/propose/request-phases.ts";
import { ManualTime } from "./manual-time.ts";
import { testContext } from "./test-context.ts";

export const SELF = 1 as MemberId;
export const OTHER = 2 as MemberId;
/** The applied index of this node. */
export const APPLIED = 7;

export function put(key: string): Operation {
  return {
    kind: "put",
    key: fromByteString(key),
    value: fromByteString("v"),
    lease: 0n,
    prevKv: false,
    ignoreValue: false,
    ignoreLease: false,
  };
}

function profileOf(id: MemberId) {
  const storeId = `store-${id}` as StoreId;
  return { id, name: `n${id}`, storeId, peerAddress: `n${id}:1`, clientAddress: `n${id}:2` };
}

/** A proposal to the core. */
interface Proposal {
  readonly bytes: Uint8Array;
  readonly settle: (outcome: Outcome) => void;
}

/**
 * The proposer and the session of a node, without its Raft core: the test receives all proposals
 * and decides which are applied.
 */
export function createFixture() {
  const time = new ManualTime();
  const state = {
    leader: SELF as MemberId | undefined,
    term: 1,
    behind: false,
    policy: "accept" as ProposalPolicy,
    clusterVersion: 6,
  };
  const log: Proposal[] = [];
  const core = {
    get leader() {
      return state.leader;
    },
    get isLeader() {
      return state.leader === SELF;
    },
    status: () => {
      const { clusterVersion, term } = state;
      const profiles = [profileOf(SELF), profileOf(OTHER)];
      const membership = { ...NO_MEMBERSHIP, profiles, clusterVersion };
      return { id: SELF, term, membership } as unknown as RaftStatus;
    },
    request: (input: (token: number) => Input, settle: Proposal["settle"]) => {
      const proposed = input(0);
      if (proposed.kind !== "propose") throw new Error(`unexpected input ${proposed.kind}`);
      for (const { payload } of proposed.proposals)
        log.push({ bytes: batchOfEntry(payload), settle });
    },
  };
  const build = { newest: 7, operations: { "lease-grant": 7 }, messages: {} };
  const levels = new MemberLevels(build, core, { announcedBy: () => undefined });
  const forwarded: Uint8Array[] = [];
  const options = { pendingOperationsMax: 1000, pendingBytesMax: 1_000_000 };
  const appender = new Appender({ core, options }, () => ({ timeMs: 0, offsetMs: 0 }));
  const proposer = new Proposer({
    self: SELF,
    core,
    appender,
    network: {
      send: (_to, messages) => {
        for (const message of messages) {
          if (message.kind === "forward") forwarded.push(message.batch);
        }
      },
    },
    diskSpace: {
      get proposalPolicy() {
        return state.policy;
      },
      diskFullReason: "data/n1 is nearly full",
    },
    levels,
    clock: time,
    phases: new PhaseTimes(time),
    options,
    leases: { find: () => undefined },
    retryMs: 1000,
    isBehind: () => state.behind,
  });
  const session = new NodeSession(
    testContext({
      clock: time,
      eventLoop: time,
      random: new SeededRandom(1),
      options: {
        batchOperationsMax: 64,
        entryBytesMax: 10_000,
        pendingOperationsMax: 100,
        pendingBytesMax: 20_000,
      },
    }),
    proposer,
    { applied: APPLIED },
    levels,
  );
  /**
   * Applies the proposals in order. With `reason` they fail, but session openings only if
   * `openings` is false.
   */
  const apply = async (
    reason?: "session-expired" | "sequence-forgotten" | "sequence-reused",
    { openings = true }: { readonly openings?: boolean } = {},
  ): Promise<void> => {
    for (const { bytes } of log.splice(0)) {
      const header = decodeBatchHeader(bytes);
      if (header === undefined) throw new Error("a batch has a header");
      const results = decodeBatch(bytes).operations.map((operation): OperationResult => {
        const isOpening = operation.kind === "session-open";
        if (isOpening && openings) return { kind: "session-open", revision: 1 };
        if (reason !== undefined) return { kind: "failed", revision: 1, failure: { reason } };
        return { kind: "put", revision: 2, prevKv: undefined };
      });
      const { user, nonce } = decodeBatch(bytes);
      proposer.applied({ ...header, index: 0, results, user, nonce });
    }
    await time.runDeferred();
  };
  const opened = async (): Promise<void> => {
    const first = session.propose(put("first"), { deadline: 5_000 });
    await time.runDeferred();
    await apply();
    await apply();
    await first;
  };
  return { time, state, log, forwarded, appender, proposer, session, apply, opened };
}
