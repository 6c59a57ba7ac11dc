import { type MemberId, RateLimiter, silentLogger } from "@holdfast/base";
import { type Input, NO_MEMBERSHIP, type SnapshotFetch, type SnapshotMeta } from "@holdfast/raft";
import { StateDirectories } from "@holdfast/storage";
import type { SnapshotReply, SnapshotRequest, SnapshotSource } from "@holdfast/transport/interface";
import type { OpenState } from "../src/apply/applied-state.ts";
import type { SnapshotTransfer } from "../src/observers.ts";
import { SnapshotFetcher } from "../src/snapshot/snapshot-fetcher.ts";
import { SnapshotServer } from "../src/snapshot/snapshot-server.ts";
import type { Shortage } from "../src/snapshot/snapshot-shortages.ts";
import { madeState, putEntries } from "./made-state.ts";
import { ManualTime } from "./manual-time.ts";
import { MemoryDisk } from "./memory-disk.ts";

export const LEADER = 1_000 as MemberId;
export const FOLLOWER = 2_000 as MemberId;
export const OTHER = 3_000 as MemberId;
export const TERM = 3;

/**
 * A leader with a state, and a follower that fetches it. The test may disturb the requests between
 * them.
 */
export class SnapshotFixture {
  readonly time: ManualTime;
  readonly leader: OpenState;
  readonly server: SnapshotServer;
  readonly fetcher: SnapshotFetcher;
  /** The follower's disk. */
  readonly disk: MemoryDisk = new MemoryDisk();
  readonly requests: SnapshotRequest[] = [];
  readonly opened: (number | undefined)[] = [];
  /** The log index of the committed membership. */
  configuredAt = 0;
  /** The peer whose snapshot is urgent. */
  urgent: MemberId | undefined;
  /** The bytes that the server has reported to the core. */
  readonly progress: number[] = [];
  readonly options = { snapshotBytesPerSecond: 0 };
  /** The rate that all transfers of the leader's node share. */
  readonly pace: RateLimiter;
  bytesPerSecond: number = 64 * 1024 * 1024;
  readonly closed: string[] = [];
  readonly staged: SnapshotMeta[] = [];
  readonly givenUp: SnapshotMeta[] = [];
  readonly transfers: SnapshotTransfer[] = [];
  readonly shortages: Shortage[] = [];
  /** Failures that stopped the leader. */
  readonly failures: unknown[] = [];
  /** The reported number of snapshots that are being received. */
  arriving = 0;
  /** Carries a request to the leader. */
  carry: (request: SnapshotRequest) => Promise<SnapshotReply> = (request) =>
    this.server.chunk(request);

  static async open({ entries = 600, valueBytes = 3_000 } = {}): Promise<SnapshotFixture> {
    const time = new ManualTime();
    const state = await madeState(putEntries(entries, { valueBytes }), time, new MemoryDisk());
    const fixture = new SnapshotFixture(time, state);
    await fixture.directories.keepOnly("state.1");
    return fixture;
  }

  readonly directories: StateDirectories = new StateDirectories(this.disk.files);

  constructor(time: ManualTime, leader: OpenState) {
    this.time = time;
    this.leader = leader;
    const observe = {
      snapshotsInFlight: (direction: SnapshotTransfer["direction"], count: number) => {
        if (direction === "received") this.arriving = count;
      },
      snapshotEnded: (transfer: SnapshotTransfer) => this.transfers.push(transfer),
    };
    this.pace = new RateLimiter(time, () => this.bytesPerSecond);
    const shared = { clock: time, eventLoop: time, logger: silentLogger, observe, nameOf: String };
    this.server = new SnapshotServer({
      ...shared,
      self: LEADER,
      chunksMax: 4,
      options: this.options,
      pace: this.pace,
      engine: () => leader.engine,
      flush: () => undefined,
      core: {
        status: () => ({
          membership: NO_MEMBERSHIP,
          membershipIndex: this.configuredAt,
          commit: this.configuredAt,
          peers: [FOLLOWER, OTHER].map((id) => ({
            id,
            state: "snapshot",
            match: 0,
            next: 1,
            isLive: true,
            isNeeded: true,
            isThrottling: false,
            isSnapshotUrgent: id === this.urgent,
          })),
        }),
        enqueue: (input) => this.#enqueued(input),
      },
      fail: (failure) => this.failures.push(failure),
    });
    this.fetcher = new SnapshotFetcher({
      options: { quotaBytes: -1 },
      chunksMax: 4,
      ...shared,
      self: FOLLOWER,
      directories: this.directories,
      diskSpace: {},
      stateBytes: () => 0,
      isNeededBy: async () => false,
      lacksRoom: (_, shortage) => this.shortages.push(shortage),
      openEngine: (directory) => {
        return this.disk.openEngine(directory);
      },
      core: { enqueue: (input) => this.#enqueued(input) },
      network: { snapshotSource: () => this.#source() },
    });
  }

  #enqueued(input: Input): void {
    if (input.kind === "snapshot-opened") this.opened.push(input.index);
    if (input.kind === "snapshot-progress") this.progress.push(input.bytes);
    if (input.kind === "snapshot-closed") this.closed.push(`${input.peer}/${input.epoch}`);
    if (input.kind === "snapshot-staged") this.staged.push(input.meta);
    if (input.kind === "snapshot-given-up") this.givenUp.push(input.meta);
  }

  /** Opens a snapshot for the follower and returns the offer. */
  offer(epoch = 1): SnapshotFetch {
    this.server.wanted({ peer: FOLLOWER, epoch });
    const { applied } = this.leader.machine;
    const meta = { last: applied, membership: NO_MEMBERSHIP };
    return { from: LEADER, term: TERM, epoch, meta };
  }

  /** Advances the time until the next transfer to the follower has ended. */
  async settle(): Promise<void> {
    const ended = this.transfers.filter(({ direction }) => direction === "received").length;
    for (let round = 0; round < 200_000; round++) {
      if (this.transfers.filter(({ direction }) => direction === "received").length > ended) break;
      await this.time.advance(1);
    }
    await this.time.advance(1);
  }

  /** The directories of received snapshots. */
  async incoming(): Promise<readonly string[]> {
    return (await this.disk.states()).filter((directory) => directory !== "state.1");
  }

  sequences(): readonly number[] {
    return this.requests.map(({ sequence }) => sequence);
  }

  #source(): SnapshotSource {
    let close: (failure: Error) => void = () => undefined;
    const closed = new Promise<never>((_resolve, reject) => {
      close = reject;
    });
    closed.catch(() => undefined);
    return {
      request: (request, timeoutMs) => {
        this.requests.push(request);
        const late = new Promise<never>((_resolve, reject) => {
          this.time.timer(timeoutMs, () => reject(new Error("no response in time")));
        });
        return Promise.race([this.carry(request), late, closed]);
      },
      close: () => close(new Error("the source was closed")),
    };
  }
}
