import { type ClusterId, hexId } from "@holdfast/base";
import { type Keyspaces, type LocalKeyspace, SETTINGS } from "@holdfast/keyspaces";
import { keyspaceStore, writeSettings } from "./archive/keyspace-archive.ts";
import type { BackupHost, BackupSettings } from "./backup-host.ts";
import { type BackupHealth, ContinuousBackup } from "./continuous-backup.ts";
import { RepeatedTask } from "./repeated-task.ts";
import type { BackupStore } from "./store/backup-store.ts";

/** The interval at which a leader checks whether the backup has the current settings of its keyspace, in ms. */
const SETTINGS_EVERY_MS = 1_000;

/** Runs a continuous backup for each replica of a named keyspace on this node, from its start to its stop. */
export class KeyspaceBackups {
  readonly #keyspaces: Keyspaces;
  readonly #host: BackupHost;
  readonly #settings: (keyspace: ClusterId) => BackupSettings;
  readonly #running = new Map<LocalKeyspace, ContinuousBackup>();
  #lastDrill: Promise<unknown> = Promise.resolve();

  /** @param host has the target of the whole cluster */
  constructor(
    keyspaces: Keyspaces,
    host: BackupHost,
    settings: (keyspace: ClusterId) => BackupSettings,
  ) {
    this.#keyspaces = keyspaces;
    this.#host = host;
    this.#settings = settings;
    keyspaces.onReplica((local) => this.#start(local));
  }

  health(): readonly (readonly [keyspace: string, health: BackupHealth])[] {
    return [...this.#running].map(([{ keyspace }, backup]) => [keyspace.name, backup.health()]);
  }

  #start(local: LocalKeyspace): () => Promise<void> {
    const { id, name } = local.keyspace;
    const store = keyspaceStore(this.#host.store, name);
    const host = { ...this.#host, store, logger: local.logger, withEngine: this.#withEngine };
    const backup = new ContinuousBackup(local.replica, host, () => this.#settings(id));
    let saved: string | undefined;
    const saving = new RepeatedTask(host.clock, async () => {
      const current = local.replica.archivePoint()?.isLeader
        ? JSON.stringify(local.keyspace)
        : undefined;
      if (current === undefined || current === saved || (await saveSettings(store, local, false)))
        saved = current;
      return SETTINGS_EVERY_MS;
    });
    this.#running.set(local, backup);
    backup.start();
    saving.runSoon();
    return () => {
      this.#running.delete(local);
      const isDropped = this.#keyspaces.find(name)?.id !== id;
      // The replica does not wait for this, because the target may hang.
      void saving.stop().then(() => isDropped && saveSettings(store, local, true));
      return backup.stop();
    };
  }

  /** The drills of all keyspaces may be due together. They take turns, because each needs space for all its data. */
  readonly #withEngine: BackupHost["withEngine"] = (use) => {
    const drill = this.#lastDrill.then(() => this.#host.withEngine(use));
    this.#lastDrill = drill.catch(() => undefined);
    return drill;
  };
}

/** Returns whether the target took them. The backup of the data reports a target that fails. */
function saveSettings(
  store: BackupStore,
  { keyspace }: LocalKeyspace,
  isDropped: boolean,
): Promise<boolean> {
  return writeSettings(store, hexId(keyspace.id), { ...SETTINGS.parse(keyspace), isDropped }).then(
    () => true,
    () => false,
  );
}
