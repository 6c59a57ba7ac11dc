import {
  type ClusterId,
  HoldfastError,
  hexId,
  type Logger,
  type LogIndex,
  messageOf,
  RepeatedTask,
  type Revision,
} from "@holdfast/base";
import { decodeCatalogue, type Keyspace, SETTINGS } from "@holdfast/keyspaces";
import type { Replica } from "@holdfast/replica";
import { writeInventory } from "./archive/archived-inventory.ts";
import { developmentHistories } from "./archive/development-names.ts";
import { keyspaceStore, writeSettings } from "./archive/keyspace-archive.ts";
import { changesJobsAfter } from "./archive/later-jobs.ts";
import { readHistories, readOwnHistories } from "./archive/read-histories.ts";
import type { BackupHost, BackupSettings } from "./backup-host.ts";
import { type BackupHealth, ContinuousBackup } from "./continuous-backup.ts";
import { inventoryOf } from "./inventory.ts";
import { type BackupStore, BackupTargetError } from "./store/backup-store.ts";

/**
 * The interval at which a leader checks whether the backup has the current settings of its
 * keyspace, in ms.
 */
const SETTINGS_EVERY_MS = 1_000;

/** All nodes are empty, but their backup is not. */
class BackupExistsError extends HoldfastError {
  readonly code = "BACKUP_EXISTS";
  readonly outcome = "not-applied";
}

/** The continuous backup of one replica. */
export interface KeyspaceBackup {
  start(): void;
  health(): BackupHealth;
  stop(end: { readonly isDropped: boolean }): Promise<void>;
}

/** Creates the continuous backups of the replicas on a node. */
export class KeyspaceBackups {
  /**
   * The histories from which this process has restored named keyspaces. It is their first leader,
   * and so begins their new histories.
   */
  readonly sources: Map<ClusterId, string> = new Map();
  readonly #host: BackupHost;
  readonly #settings: () => BackupSettings;
  #lastDrill: Promise<unknown> = Promise.resolve();

  /** @param host has the target of the whole cluster */
  constructor(host: BackupHost, settings: () => BackupSettings) {
    this.#host = host;
    this.#settings = settings;
  }

  /** @param keyspace Returns the current entry in the catalogue. `default` has none. */
  create(
    replica: Replica,
    logger: Logger,
    keyspace: (() => Keyspace) | undefined,
    recoveredAt: () => number,
  ): KeyspaceBackup {
    const settings = (): BackupSettings => ({ ...this.#settings(), recoveredAt: recoveredAt() });
    const host = { ...this.#host, logger, withEngine: this.#withEngine };
    if (keyspace === undefined) return this.#createForDefault(replica, host, settings);
    const { id, name } = keyspace();
    const store = keyspaceStore(host.store, name);
    const backup = new ContinuousBackup(replica, { ...host, store }, () => ({
      ...settings(),
      restoredFrom: this.sources.get(id) ?? keyspace().restoredFrom,
      hasUsedTarget: false,
    }));
    let saved: string | undefined;
    const saving = new RepeatedTask(host.clock, async () => {
      const current = replica.archivePoint()?.isLeader
        ? JSON.stringify([keyspace(), this.#period])
        : undefined;
      if (
        current === undefined ||
        current === saved ||
        (await saveSettings(store, keyspace(), false))
      )
        saved = current;
      return SETTINGS_EVERY_MS;
    });
    return {
      start: () => {
        backup.start();
        void saving.runNow();
      },
      health: () => backup.health(),
      stop: ({ isDropped }) => {
        // The replica does not wait for this, because the target may hang.
        void saving.stop().then(() => isDropped && saveSettings(store, keyspace(), true));
        return backup.stop();
      },
    };
  }

  /**
   * Returns the highest revision that the target can restore of a keyspace, if there is any.
   *
   * @param name `undefined` for `default`
   * @param after tells whether the entries after this one change jobs
   * @throws BackupTargetError
   */
  async newest(
    name: string | undefined,
    id: ClusterId,
    after: LogIndex,
  ): Promise<
    | {
        readonly target: string;
        readonly history: string;
        readonly revision: Revision;
        readonly hasLaterJobs: boolean;
      }
    | undefined
  > {
    const store = name === undefined ? this.#host.store : keyspaceStore(this.#host.store, name);
    const histories = await readOwnHistories(store, hexId(id));
    const [end] = histories
      .flatMap((history) => history.intact.ranges().at(-1)?.to ?? [])
      .sort((a, b) => b.revision - a.revision || b.last - a.last);
    const history = histories.find((each) => each.id === end?.history);
    if (end === undefined || history === undefined) return undefined;
    const hasLaterJobs = await changesJobsAfter(history.intact, store, after);
    return {
      target: this.#settings().target,
      history: history.id,
      revision: end.revision,
      hasLaterJobs,
    };
  }

  /**
   * Checks that a new cluster would not replace one that has lost its disks. Returns why that is
   * not known yet, if the target fails.
   *
   * @throws BackupExistsError
   */
  readonly checkBootstrap = async (): Promise<string | undefined> => {
    const { target, clusterName, abandonCluster } = this.#settings();
    try {
      const { store } = this.#host;
      const histories = await readHistories(store);
      const earlier = developmentHistories(await store.list(""), histories);
      const former = [...earlier, ...histories].findLast(
        ({ origin, newest }) => newest && (origin?.clusterName ?? clusterName) === clusterName,
      );
      if (former === undefined || former.cluster === abandonCluster) return undefined;
      throw new BackupExistsError(
        `refusing to start ${clusterName} empty, because ${target} has its backup: ${former.describe()}. If its volumes are not mounted, mount them. If they are lost, restore the backup with holdfast backup restore-cluster, the option restoreFrom of open(), or the chart's restore.from. To start without this data, set backup.abandonCluster to "${former.cluster}"`,
      );
    } catch (error) {
      if (!(error instanceof BackupTargetError)) throw error;
      return `a new cluster starts only after it has checked ${target} for its backup: ${messageOf(error)}`;
    }
  };

  /**
   * Changes when the settings and the inventory must be written again. The lifecycle rule of an
   * append-only bucket deletes all old objects, also those that are still valid.
   */
  get #period(): number {
    const { store, clock } = this.#host;
    return store.isAppendOnly ? Math.floor(clock.now() / this.#settings().snapshotEveryMs) : 0;
  }

  /** Also records which keyspaces the cluster has. */
  #createForDefault(
    replica: Replica,
    host: BackupHost,
    settings: () => BackupSettings,
  ): KeyspaceBackup {
    const backup = new ContinuousBackup(replica, host, settings);
    let seen:
      | { readonly text: string; readonly time: number; isSaved?: boolean; period?: number }
      | undefined;
    const saving = new RepeatedTask(host.clock, async () => {
      const { role, clusterId = 0, membership, membershipIndex, committed } = replica.status();
      const text = membership.catalogue;
      if (role !== "leader" || text === undefined) seen = undefined;
      else if (text !== seen?.text && membershipIndex <= committed)
        seen = { text, time: host.wallTime() };
      if (!seen || (seen.isSaved && seen.period === this.#period)) return SETTINGS_EVERY_MS;
      const catalogue = decodeCatalogue(seen.text);
      if (!catalogue) return SETTINGS_EVERY_MS;
      seen.period = this.#period;
      const stamp = { time: seen.time, version: catalogue.version };
      seen.isSaved = await writeInventory(
        host.store,
        hexId(clusterId),
        inventoryOf(catalogue),
        stamp,
      ).then(
        () => true,
        () => false,
      );
      return SETTINGS_EVERY_MS;
    });
    return {
      start: () => {
        backup.start();
        void saving.runNow();
      },
      health: () => {
        const health = backup.health();
        return seen?.isSaved === false ? { ...health, isFailing: true } : health;
      },
      stop: () => {
        void saving.stop();
        return backup.stop();
      },
    };
  }

  /**
   * The drills of all keyspaces may be due together. They take turns, because each needs space for
   * all its data.
   */
  readonly #withEngine: BackupHost["withEngine"] = (use) => {
    const drill = this.#lastDrill.then(() => this.#host.withEngine(use));
    this.#lastDrill = drill.catch(() => undefined);
    return drill;
  };
}

/** Returns whether the target took them. The backup of the data reports a target that fails. */
function saveSettings(
  store: BackupStore,
  keyspace: Keyspace,
  isDropped: boolean,
): Promise<boolean> {
  return writeSettings(store, hexId(keyspace.id), { ...SETTINGS.parse(keyspace), isDropped }).then(
    () => true,
    () => false,
  );
}
