import {
  type ByteString,
  type ClusterId,
  crc32c,
  fromByteString,
  hexId,
  type StoreId,
  toByteString,
} from "@holdfast/base";
import type { Files } from "@holdfast/storage";
import { type Catalogue, decodeCatalogue, encodeCatalogue } from "./catalogue.ts";

const ROOT = "keyspaces";

const NEW = "new";
const STORE_NAME = /^([0-9a-f]{1,16})-([0-9a-f]{32})(?:\.(temporary|prepared|damaged|kept))?$/;

/** A small file that the node replaces as a whole. */
export type RecordName =
  "catalogue" | "generation" | "superseded" | "forced" | `left-out-${string}`;

/** The directory of a replica. Its name is its identity. */
export interface Store {
  readonly keyspace: ClusterId;
  readonly storeId: StoreId;
  /**
   * Absent for a store that may run. `temporary`: it is being created or deleted. `damaged`: it
   * stays until its group has removed it. `kept`: it contradicts the other replicas and may be
   * right, so it stays until the keyspace is dropped. `prepared`: it has restored data, and waits
   * for its entry in the catalogue.
   */
  readonly state?: "temporary" | "prepared" | "damaged" | "kept" | undefined;
}

export function pathOf({ keyspace, storeId, state }: Store): string {
  return `${ROOT}/${hexId(keyspace)}-${storeId}${state === undefined ? "" : `.${state}`}`;
}

/**
 * The directory `keyspaces/` of a node. Each change is durable when it resolves, and a crash leaves
 * none half done.
 *
 * ```
 * catalogue            the last committed catalogue: its CRC-32C in decimal digits,
 *                      a line break, and JSON
 * generation           the last recovery or restore, in the same form (decision 73)
 * superseded           the generation that has replaced this node, in the same form
 * forced               the last start had `--force-new-cluster`, in the same form (decision 82)
 * left-out-KEYSPACE    a recovery has left out the corrupted store of a keyspace or of `default`
 * KEYSPACE-STORE/      a store, with wal/ and state.N/ as in the node's own directory
 * KEYSPACE-STORE/new/  exists until the store is a member. Without it, an empty log means lost data
 * ```
 */
export class KeyspaceFiles {
  readonly #files: Files;

  constructor(files: Files) {
    this.#files = files;
  }

  async stores(): Promise<readonly Store[]> {
    return (await this.#files.list(ROOT)).toSorted().flatMap((name) => {
      const [, id, storeId, state] = STORE_NAME.exec(name) ?? [];
      return id === undefined
        ? []
        : [{ keyspace: Number.parseInt(id, 16), storeId, state } as Store];
    });
  }

  /** Creates a store. Without `fill`, which writes into the given directory, the store is new. */
  async create(store: Store, fill?: (directory: string) => Promise<void>): Promise<void> {
    const temporary: Store = { ...store, state: "temporary" };
    const path = pathOf(temporary);
    await this.#makeRoot();
    await this.#files.makeDirectory(path);
    try {
      await (fill?.(path) ?? this.#files.makeDirectory(`${path}/${NEW}`));
      await this.#files.syncDirectory(path);
    } catch (error) {
      await this.remove(temporary);
      throw error;
    }
    await this.setState(temporary, store.state);
  }

  async isNew(store: Store): Promise<boolean> {
    return (await this.#files.list(pathOf(store))).includes(NEW);
  }

  /** Records that the store is a member. Its log must record that first. */
  async recordMember(store: Store): Promise<void> {
    await this.#files.removeDirectory(`${pathOf(store)}/${NEW}`);
    await this.#files.syncDirectory(pathOf(store));
  }

  async setState(store: Store, state: Store["state"]): Promise<void> {
    await this.#files.rename(pathOf(store), pathOf({ ...store, state }));
    await this.syncNames();
  }

  /**
   * Call this before relying on the state of a store: a killed process may have renamed it without
   * a sync.
   */
  syncNames(): Promise<void> {
    return this.#files.syncDirectory(ROOT);
  }

  async remove(store: Store): Promise<void> {
    await (store.state === "temporary" ? this.syncNames() : this.setState(store, "temporary"));
    await this.#files.removeDirectory(pathOf({ ...store, state: "temporary" }));
  }

  /**
   * Returns `undefined` if the file is missing or corrupted. The system group then supplies the
   * catalogue.
   */
  async readCatalogue(): Promise<Catalogue | undefined> {
    return decodeCatalogue((await this.read("catalogue")) ?? "");
  }

  writeCatalogue(catalogue: Catalogue): Promise<void> {
    return this.write("catalogue", encodeCatalogue(catalogue));
  }

  /** Returns `undefined` if the file is missing, and no text if it is corrupted. */
  async read(name: RecordName): Promise<string | undefined> {
    if (!(await this.#files.list(ROOT)).includes(name)) return undefined;
    const file = await this.#files.open(`${ROOT}/${name}`, { create: false, durableWrites: false });
    try {
      const content = toByteString(await file.readAt(0, await file.size()));
      const text = content.slice(content.indexOf("\n") + 1);
      return content === withChecksum(text) ? text : "";
    } finally {
      await file.close();
    }
  }

  /** @param text In ASCII. */
  async write(name: RecordName, text: string): Promise<void> {
    const path = `${ROOT}/${name}.temporary`;
    await this.#makeRoot();
    await this.#files.unlink(path);
    const file = await this.#files.open(path, { create: true, durableWrites: true });
    await file.writeAt(0, fromByteString(withChecksum(text))).finally(() => file.close());
    await this.#files.rename(path, `${ROOT}/${name}`);
    await this.#files.syncDirectory(ROOT);
  }

  async erase(name: RecordName): Promise<void> {
    await this.#files.unlink(`${ROOT}/${name}`);
    await this.syncNames();
  }

  async #makeRoot(): Promise<void> {
    await this.#files.makeDirectory(ROOT);
    await this.#files.syncDirectory("");
  }
}

function withChecksum(text: string): ByteString {
  return `${crc32c(fromByteString(text as ByteString))}\n${text}` as ByteString;
}
