import {
  type BootId,
  type ClusterId,
  type MemberId,
  NEWEST_LEVEL,
  type StoreId,
} from "@holdfast/base";
import { type MemberProfile, type Membership, NO_MEMBERSHIP } from "@holdfast/raft";
import type {
  PeerMessage,
  SnapshotReply,
  SnapshotRequest,
} from "../../src/interface/peer-messages.ts";
import type { PeerEvents, PeerIdentity, PeerNetwork } from "../../src/interface/peer-network.ts";

/** A network under test. */
export interface OpenNetwork {
  readonly network: PeerNetwork;
  /** The address for the other processes; the requested one if there was one. */
  readonly address: string;
  /** Ends the process; its address then refuses connections. */
  kill(): Promise<void>;
}

export interface OpenNetworkOptions {
  readonly identity: () => PeerIdentity;
  readonly events: PeerEvents;
  /** The address to listen on; `undefined` for any. */
  readonly address: string | undefined;
}

/** Opens networks of one implementation. */
export interface NetworkFixture {
  open(options: OpenNetworkOptions): Promise<OpenNetwork>;
  /** Resolves once the condition holds. Rejects after a timeout, with `what` in the message. */
  until(condition: () => boolean, what: string): Promise<void>;
  /** Resolves after enough time for all events that may follow. */
  settle(): Promise<void>;
}

/** An event of a process's network. */
export type RecordedEvent =
  | { readonly kind: "received"; readonly message: PeerMessage }
  | { readonly kind: "connected"; readonly peer: MemberId; readonly bootId: BootId }
  | { readonly kind: "disconnected"; readonly peer: MemberId }
  | { readonly kind: "gone"; readonly peer: MemberId }
  | { readonly kind: "join-requested"; readonly name: string };

/** One process of a {@link PeerCluster}. Tests may change its identity at any time. */
export interface PeerProcess {
  identity: PeerIdentity;
  readonly id: MemberId;
  readonly address: string;
  readonly network: PeerNetwork;
  readonly recorded: RecordedEvent[];
  /** Answers requests for snapshot chunks. */
  serve: (request: SnapshotRequest) => Promise<SnapshotReply>;
  kill(): Promise<void>;
}

const CLUSTER = 4_503_599_627_370_497 as ClusterId;

/** Starts processes on one network and gives them a membership. */
export class PeerCluster {
  readonly #fixture: NetworkFixture;
  readonly #opened: OpenNetwork[] = [];
  #starts = 0;

  constructor(fixture: NetworkFixture) {
    this.#fixture = fixture;
  }

  /** Starts `size` processes as members of one cluster and waits until they are connected. */
  async form(size: number): Promise<readonly PeerProcess[]> {
    const processes: PeerProcess[] = [];
    for (let number = 1; number <= size; number++) processes.push(await this.start(number));
    this.introduce(processes);
    await this.connected(processes);
    return processes;
  }

  /** Starts one uninitialized process; `number` determines its member id and store id. */
  async start(number: number, address?: string): Promise<PeerProcess> {
    this.#starts += 1;
    const recorded: RecordedEvent[] = [];
    const identity = newIdentity(number, this.#starts);
    const options = {
      identity: () => process.identity,
      events: {
        ...recordInto(recorded),
        snapshotRequested: (request: SnapshotRequest) => process.serve(request),
      },
      address,
    };
    const id = (number * 1_000) as MemberId;
    const process: { -readonly [Key in keyof PeerProcess]: PeerProcess[Key] } = {
      identity,
      id,
      recorded,
      address: "",
      network: undefined as unknown as PeerNetwork,
      serve: () => Promise.resolve({ kind: "gone", reason: "nothing is served here" }),
      kill: () => Promise.resolve(),
    };
    const opened = await this.#fixture.open(options);
    this.#opened.push(opened);
    process.address = opened.address;
    process.network = opened.network;
    process.kill = () => opened.kill();
    return process;
  }

  /** Makes processes members of one cluster and sets their peers. */
  introduce(processes: readonly PeerProcess[]): void {
    const membership = membershipOf(processes);
    for (const process of processes) {
      process.identity = {
        ...process.identity,
        clusterId: CLUSTER,
        memberId: process.id,
        membership,
        peerAddress: process.address,
      };
    }
    for (const process of processes) process.network.setPeers(membership.profiles);
  }

  /** Ends a member's process and starts it again at another address, without peers. */
  async move(process: PeerProcess): Promise<PeerProcess> {
    await process.kill();
    const moved = await this.start(process.id / 1_000);
    const { clusterId, memberId, membership } = process.identity;
    moved.identity = {
      ...moved.identity,
      clusterId,
      memberId,
      membership,
      peerAddress: moved.address,
    };
    return moved;
  }

  /** A caller that was added to the cluster while `called` was away, and connects to it. */
  async addedWhileAway({
    knowsMember,
    isReserved = false,
  }: {
    /** The caller's membership contains `called`. */
    readonly knowsMember: boolean;
    /** The membership of `called` has a reserved place for the caller, without a store id. */
    readonly isReserved?: boolean;
  }): Promise<{
    readonly called: PeerProcess;
    readonly caller: PeerProcess;
  }> {
    const called = await this.start(1);
    const other = await this.start(2);
    const caller = await this.start(3);
    this.introduce([called, other]);
    if (isReserved) reservePlace(called, caller);
    caller.identity = {
      ...caller.identity,
      clusterId: CLUSTER,
      memberId: caller.id,
      membership: membershipOf(knowsMember ? [called, other, caller] : [other, caller]),
      // A node that does not know the caller needs its address to respond.
      peerAddress: caller.address,
    };
    caller.network.setPeers([profileOf(called)]);
    return { called, caller };
  }

  /** Resolves once all processes are connected to each other. */
  async connected(processes: readonly PeerProcess[]): Promise<void> {
    await this.#fixture.until(
      () =>
        processes.every((process) =>
          processes.every((peer) => peer === process || isConnected(process, peer)),
        ),
      "all processes are connected",
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#opened.map((opened) => opened.kill()));
  }
}

/** Adds a place without a store id for another process to the membership of `process`. */
function reservePlace(process: PeerProcess, { id, address }: PeerProcess): void {
  const { membership = NO_MEMBERSHIP } = process.identity;
  const storeId = "0".repeat(32) as StoreId;
  const place = { id, name: "", storeId, peerAddress: address, clientAddress: "" };
  const { learners, profiles } = membership;
  process.identity = {
    ...process.identity,
    membership: { ...membership, learners: [...learners, id], profiles: [...profiles, place] },
  };
}

/** Whether the last event about the peer is `connected`. */
export function isConnected(process: PeerProcess, peer: PeerProcess): boolean {
  const last = process.recorded.findLast((event) => "peer" in event && event.peer === peer.id);
  return last?.kind === "connected" && last.bootId === peer.identity.bootId;
}

/** A membership with the given processes as voters. */
export function membershipOf(processes: readonly PeerProcess[]): Membership {
  const profiles = processes.map(profileOf).sort((a, b) => a.id - b.id);
  return {
    ...NO_MEMBERSHIP,
    clusterVersion: NEWEST_LEVEL,
    voters: profiles.map(({ id }) => id),
    profiles,
  };
}

export function profileOf({ id, identity, address }: PeerProcess): MemberProfile {
  const { name, storeId } = identity;
  return { id, name, storeId, peerAddress: address, clientAddress: "127.0.0.1:1" };
}

export function newIdentity(number: number, start: number): PeerIdentity {
  return {
    name: `n${number}`,
    storeId: number.toString(16).padStart(32, "0") as StoreId,
    bootId: start.toString(16).padStart(32, "b") as BootId,
    clusterId: undefined,
    memberId: undefined,
    membership: undefined,
    membershipCommitted: true,
    membershipConfirmed: false,
    readsLevel: NEWEST_LEVEL,
    isRebuilt: false,
    heartbeatMs: 100,
    electionTimeoutMs: 1_000,
    peerAddress: "",
    clientAddress: "127.0.0.1:1",
  };
}

/** A node with this name learns that the membership is confirmed. */
export const CONFIRMED_TO = "n5";

function recordInto(recorded: RecordedEvent[]): Omit<PeerEvents, "snapshotRequested"> {
  return {
    received: (messages) => {
      for (const message of messages) recorded.push({ kind: "received", message });
    },
    connected: (peer, { bootId }) => recorded.push({ kind: "connected", peer, bootId }),
    disconnected: (peer) => recorded.push({ kind: "disconnected", peer }),
    gone: (peer) => recorded.push({ kind: "gone", peer }),
    identityRequested: ({ name, clusterId }) => {
      if (clusterId === undefined) recorded.push({ kind: "join-requested", name });
      return Promise.resolve(name === CONFIRMED_TO);
    },
  };
}
