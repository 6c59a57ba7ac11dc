import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { type AbortSignalLike, assert, hexId, type Logger, type Revision } from "@holdfast/base";
import type { KeyspaceSettings, Keyspaces } from "@holdfast/keyspaces";
import { OverloadedError } from "@holdfast/replica";
import { encodeMembership } from "@holdfast/transport";
import type { KeyspaceBackups } from "../keyspace-backups.ts";
import { decodeSnapshotFile, type RowListener } from "../snapshot-file/read-snapshot-file.ts";
import {
  ReplicaRestorer,
  type RestoredGroup,
  type RestoredRows,
  restoreRows,
} from "./replica-restorer.ts";

/** The maximum number of snapshots that a node receives at the same time. */
const RESTORES_MAX = 2;
/**
 * How long a restore waits until all replicas have the data, in ms. The cluster continues after
 * that.
 */
const REPLICATION_MS_MAX = 3_600_000;
export const SECRET_BYTES = 32;

export interface KeyspaceRestore {
  readonly settings: KeyspaceSettings;
  /** Whether a keyspace without a running replica may have the name. */
  readonly replace: boolean;
  /** The bytes of a snapshot file. The restore reads them only if the settings are acceptable. */
  readonly content: AsyncIterable<Uint8Array>;
  /** The id of the backup's history; `undefined` for a file. */
  readonly history: string | undefined;
  /** Aborted when the caller no longer waits. */
  readonly signal: AbortSignalLike;
  /** Returns the first revision of the new keyspace. */
  startAfter(restored: Revision): Revision;
}

/** Creates keyspaces from snapshots, on a running node. */
export class KeyspaceRestorer {
  readonly #keyspaces: Keyspaces;
  readonly #path: string;
  readonly #logger: Logger;
  readonly #backups: KeyspaceBackups | undefined;
  #receiving = 0;

  /** @param path the node's directory */
  constructor(
    keyspaces: Keyspaces,
    backups: KeyspaceBackups | undefined,
    path: string,
    logger: Logger,
  ) {
    this.#backups = backups;
    this.#keyspaces = keyspaces;
    this.#path = path;
    this.#logger = logger;
  }

  /**
   * Resolves when all replicas have the data. The keyspace enters the catalogue only after the last
   * byte was checked.
   *
   * @throws SnapshotFileCorruptError, KeyspaceError, OverloadedError, and the errors of `content`
   */
  async restore(request: KeyspaceRestore): Promise<RestoredRows> {
    let restored: RestoredRows | undefined;
    await this.#keyspaces.restore(
      { ...request.settings, replace: request.replace },
      async (directory, { clusterId, membership }) => {
        if (this.#receiving >= RESTORES_MAX)
          throw new OverloadedError(`${RESTORES_MAX} snapshot restores are already in progress`);
        this.#receiving++;
        const group = { clusterId, membership: encodeMembership(membership) };
        restored = await this.#write(directory, group, request).finally(() => this.#receiving--);
        this.#backups?.sources.set(
          clusterId,
          request.history ?? hexId(restored.snapshot.clusterId),
        );
      },
      REPLICATION_MS_MAX,
      request.signal,
    );
    assert(restored !== undefined, "a restored keyspace must have been prepared");
    return restored;
  }

  async #write(
    directory: string,
    group: RestoredGroup,
    { content, startAfter }: KeyspaceRestore,
  ): Promise<RestoredRows> {
    const replica = await ReplicaRestorer.open(join(this.#path, directory), this.#logger);
    try {
      const read = (rows: RowListener) => decodeSnapshotFile("the snapshot", content, rows);
      // The source may still run. With its secret, the root of the copy could sign tokens for it.
      const restored = await restoreRows([replica], read, startAfter, randomBytes(SECRET_BYTES));
      await replica.initialize(group, restored.snapshot);
      return restored;
    } finally {
      await replica.close();
    }
  }
}
