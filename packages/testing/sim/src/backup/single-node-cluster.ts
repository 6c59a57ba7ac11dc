import type { SnapshotSummary } from "@holdfast/backup";
import {
  type ClusterId,
  emptyBytes,
  FIRST_GROUP,
  fromByteString,
  type Row,
  randomWireId,
  type StoreId,
  silentLogger,
} from "@holdfast/base";
import type { AuthChange, Operation } from "@holdfast/protocol/commands";
import { bootstrapMembership, resolveReplicaOptions } from "@holdfast/replica";
import { StateDirectories, WriteAheadLog } from "@holdfast/storage";
import type { DiskCopy } from "@holdfast/storage/faults";
import { encodeMembership } from "@holdfast/transport";
import { MemoryPeerHub } from "@holdfast/transport/memory";
import type { Dice } from "../dice.ts";
import { type Machine, newMachine, Process } from "../machine/machine.ts";
import { MachineDisk } from "../machine/machine-disk.ts";
import { ProcessTime } from "../machine/process-time.ts";
import { ROOT } from "../plan/workload-plan.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import { traceLogger } from "../trace.ts";
import { StateRecord } from "./state-record.ts";

/** The data directory of a stopped node. */
export interface DirectoryCopy {
  readonly of: SingleNodeCluster;
  readonly disk: DiskCopy;
  readonly storeId: StoreId;
}

const CALL_MS = 5_000;
const OPERATIONS_MAX = 12;

/**
 * A further cluster that shares the backup target of a run. It has one node, so no other member
 * repairs what happens to its disk.
 */
export class SingleNodeCluster {
  record: StateRecord = new StateRecord();
  /** The id of the history from which it was restored. */
  restoredFrom: string | undefined;
  readonly machine: Machine;
  readonly #run: SimulatedCluster;
  /**
   * The cluster whose directory this one has. It shares the states up to the one with which this
   * node starts.
   */
  #original: StateRecord | undefined;

  /** @param slot identifies it in the trace */
  constructor(run: SimulatedCluster, slot: number, copy?: DirectoryCopy) {
    const { timeline, plan } = run;
    const dice = run.stream(`node/${slot}`);
    const tool = new ProcessTime(timeline);
    const process = (): ProcessTime => this.machine.process?.time ?? tool;
    const disk = new MachineDisk({
      timeline,
      dice,
      writeMs: plan.writeMs,
      rowsMs: 0,
      process,
      atCrashPoint: () => undefined,
    });
    this.#run = run;
    this.machine = { ...newMachine({ slot: 0, dice, disk }, plan), slot };
    if (copy === undefined) return;
    disk.putBack(copy.disk);
    this.machine.storeId = copy.storeId;
    this.restoredFrom = copy.of.restoredFrom;
    this.#original = copy.of.record;
  }

  /**
   * Fills the empty disk with the rows of a restored state, as `holdfast backup restore-cluster`
   * fills a directory.
   */
  async fill(
    rows: readonly Row[],
    { appliedIndex: index, appliedTerm: term }: SnapshotSummary,
  ): Promise<void> {
    const { machine } = this;
    const { files, openEngine } = machine.disk.boot();
    const clock = new ProcessTime(this.#run.timeline);
    const { segmentBytes } = this.#run.plan;
    const { log } = await WriteAheadLog.open({
      files,
      directory: "wal",
      segmentBytes,
      logger: silentLogger,
      clock,
    });
    const { stateDirectory } = log.head(FIRST_GROUP);
    await new StateDirectories(files).keepOnly(stateDirectory);
    await (await openEngine(stateDirectory)).writeDurably(rows);
    const clusterId = randomWireId(machine.dice.random) as ClusterId;
    const membership = encodeMembership(bootstrapMembership(clusterId, [machine]));
    const reset = { index, term, membership, stateDirectory };
    await log.append([
      {
        group: FIRST_GROUP,
        initialize: { clusterId, membership },
        reset,
        hardState: { term, vote: undefined, commit: index },
      },
    ]);
    await log.close();
    machine.disk.crash("kill");
  }

  start(): void {
    const run = this.#run;
    const { machine } = this;
    const { plan, timeline } = run;
    const network = new ProcessTime(timeline);
    const logger = traceLogger((line, fields) =>
      run.trace.note(timeline.now, line, machine.slot, 0, 0, fields),
    );
    machine.process = new Process({
      plan,
      machine,
      timeline,
      logger,
      hub: new MemoryPeerHub(network, network),
      nodes: [machine],
      options: resolveReplicaOptions({
        raft: plan.raft,
        readBytesMax: plan.readBytesMax,
      }),
      failed: (failure) => run.fail(failure),
      backupsOf: (time) => run.backups?.create(this, machine, time),
      opened: (open, time) => {
        const { replica } = open;
        replica.onRevisions(() => {
          if (this.#original !== undefined)
            this.record = new StateRecord(this.#original, replica.status());
          this.#original = undefined;
        });
        run.backups?.record(this, open, time);
      },
    });
    machine.process.start();
  }

  /** Cuts the power. */
  stop(): DirectoryCopy {
    const { disk, storeId, process } = this.machine;
    if (process !== undefined) disk.crash("power cut");
    process?.end();
    this.machine.process = undefined;
    return { of: this, disk: disk.copy(), storeId };
  }

  /** Proposes some operations, which share one entry. Many of them create no revision. */
  write(): void {
    const { process, dice } = this.machine;
    if (process?.replica === undefined) return;
    const call = {
      deadline: process.time.now() + CALL_MS,
      user: process.replica.auth?.isEnabled ? ROOT : undefined,
    };
    for (let left = dice.between(1, OPERATIONS_MAX); left > 0; left--) {
      // As in an import, which leaves gaps between the revisions.
      const raise = {
        kind: "raise-revision",
        revision: process.replica.status().revision + 10,
      } as const;
      // The record follows what is applied, whatever the response is.
      process.replica
        .propose(dice.chance(0.01) ? raise : drawOperation(dice), call)
        .catch(() => undefined);
    }
  }
}

function drawOperation(dice: Dice): Operation {
  const key = fromByteString(`lone/${dice.below(8)}`);
  const value = fromByteString(`${dice.below(1_000_000)}`);
  const id = BigInt(dice.between(1, 3));
  const [user, role] = [`lone${dice.below(2)}`, `lone${dice.below(2)}`];
  const put = {
    kind: "put",
    key,
    value,
    lease: 0n,
    prevKv: false,
    ignoreValue: false,
    ignoreLease: false,
  } as const;
  const remove = { kind: "delete-range", key, rangeEnd: emptyBytes(), prevKv: false } as const;
  const change = dice.pick<AuthChange>([
    { action: "user-add", user, password: value },
    { action: "user-delete", user },
    { action: "role-add", role },
    { action: "user-grant", user, role },
  ]);
  return dice.pick<Operation>([
    put,
    { ...put, lease: id },
    remove,
    { ...remove, key: value },
    { kind: "lease-grant", id, ttlSeconds: 2 },
    { kind: "auth", change },
  ]);
}
