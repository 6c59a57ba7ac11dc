import { RateLimit, serveForwarded } from "@holdfast/api";
import { assert, type BootId, type Millis, randomBytes } from "@holdfast/base";
import { DEFAULT_KEYSPACE, type Keyspace, type Keyspaces } from "@holdfast/keyspaces";
import { NodeBudgets, Replica, type ReplicaDeps, type ReplicaOptions } from "@holdfast/replica";
import type { ReplicaDisk } from "@holdfast/storage";
import type { PeerNetwork } from "@holdfast/transport/interface";
import { fenceIfOld } from "./fence-if-old.ts";
import { NodeServices } from "./keyspace-services.ts";
import type { Joining, NodeDeps } from "./node-deps.ts";
import { OpenReplica } from "./open-replica.ts";

/** What differs between the replicas of a node. */
export interface ReplicaPlan<Network>
  extends Pick<
    ReplicaDeps,
    "self" | "nodes" | "rebuildReason" | "options" | "clock" | "logger" | "recovered"
  > {
  /** Returns the current entry in the catalogue. `default` has none. */
  readonly keyspace: (() => Keyspace) | undefined;
  readonly disk: ReplicaDisk;
  readonly joining: Joining;
  /** Runs after the log has recorded that the store is a member, and before the member votes. */
  recordMember(): Promise<void>;
  connect(replica: Replica): Network;
}

const UNOBSERVED: ReplicaDeps["observe"] = {
  logWritten: () => undefined,
  stateWritten: () => undefined,
  appliedSlowly: () => undefined,
  memberOpened: () => undefined,
  snapshotsInFlight: () => undefined,
  snapshotEnded: () => undefined,
};

/** Creates the replicas of a node, and knows those that are open. */
export class LocalReplicas {
  /** The current options of the node, from which each keyspace derives its own. */
  readonly options: ReplicaOptions;
  readonly budgets: NodeBudgets;
  readonly services: NodeServices;
  /** Called after each WAL write of any replica. */
  walWritten: (tookMs: Millis, bytes: number) => void = () => undefined;
  /** Whether leadership should stay away from a node. */
  isDegraded: (node: string) => boolean = () => false;
  readonly #keyspaces: Keyspaces;
  readonly #deps: NodeDeps;
  readonly #open = new Set<OpenReplica>();
  readonly #listeners: ((open: OpenReplica) => void)[] = [];
  #default: OpenReplica | undefined;

  constructor(keyspaces: Keyspaces, deps: NodeDeps) {
    this.#keyspaces = keyspaces;
    this.#deps = deps;
    this.options = { ...deps.replicaOptions };
    this.budgets = new NodeBudgets(deps.clock, this.options);
    this.services = new NodeServices(keyspaces, this.budgets, deps, deps.serviceOptions);
  }

  get all(): readonly OpenReplica[] {
    return [...this.#open];
  }

  /** The latest replica of `default`. If it is closed, its services say why. */
  get default(): OpenReplica {
    assert(this.#default !== undefined, "the node must have opened default");
    return this.#default;
  }

  /** Calls `listener` with each open replica, and with each later one before it starts. */
  onOpen(listener: (open: OpenReplica) => void): void {
    this.#listeners.push(listener);
    for (const open of this.#open) listener(open);
  }

  /** Creates a replica with its services and its backup. The caller starts and closes it. */
  create<Network extends PeerNetwork>(plan: ReplicaPlan<Network>): OpenReplica<Network> {
    const { keyspace, disk, joining, logger } = plan;
    const { clock, eventLoop, random, membershipCodec, backups, observerOf } = this.#deps;
    const observe = { ...UNOBSERVED, ...observerOf?.(keyspace?.().name ?? DEFAULT_KEYSPACE) };
    const replica = new Replica(
      {
        self: plan.self,
        bootId: randomBytes(random, 16).toHex() as BootId,
        nodes: plan.nodes,
        bootstrap: joining.bootstrap,
        mustJoin: joining.mustJoin,
        checkBootstrap: joining.checkBootstrap,
        keepsPeerAddress: joining.keepsPeerAddress,
        rebuildReason: plan.rebuildReason,
        isMovable: keyspace !== undefined,
        options: plan.options,
        clock: plan.clock,
        wallClock: this.#deps.wallClock,
        eventLoop,
        random,
        logger,
        membershipCodec,
        observe: {
          ...observe,
          logWritten: (seconds, bytes) => {
            observe.logWritten(seconds, bytes);
            this.walWritten(seconds * 1000, bytes);
          },
        },
        isDegraded: (node) => this.isDegraded(node),
        log: disk.log,
        recovered: plan.recovered,
        directories: disk.directories,
        diskSpace: disk.space,
        openEngine: async (directory) => {
          // A new store learns its version only now, and corruption may hide that of `default`.
          await fenceIfOld(disk.log, this.#deps);
          await plan.recordMember();
          return disk.openEngine(directory);
        },
        openStagingEngine: (directory) => disk.openStagingEngine(directory),
      },
      this.budgets,
    );
    const rate = keyspace && new RateLimit(clock, replica, () => keyspace().requestsPerSecond);
    const open = new OpenReplica({
      disk,
      replica,
      network: plan.connect(replica),
      services: this.services.create({ keyspace, replica, logger }, rate),
      backup: backups?.create(replica, logger, keyspace, () => this.#keyspaces.recoveredAt),
      keyspaces: this.#keyspaces,
    });
    serveForwarded(replica.requests, clock, open.services);
    if (keyspace === undefined) this.#default = open;
    this.#open.add(open);
    open.onClose(() => this.#open.delete(open));
    for (const listener of this.#listeners) listener(open);
    return open;
  }
}
