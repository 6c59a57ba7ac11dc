import { type AbsentKeyspace, SETTINGS } from "@holdfast/keyspaces";
import { INVENTORY_BYTES_MAX, type Inventory, inventoryIn } from "../inventory.ts";
import { SnapshotFileCorruptError } from "../snapshot-file/snapshot-format.ts";
import { type BackupStore, unlessRemoved } from "../store/backup-store.ts";
import { decodeRecord, writeRecord } from "./archive-records.ts";
import type { History } from "./history.ts";
import { archivedKeyspaces, keyspaceStore, readSettings } from "./keyspace-archive.ts";
import { readHistories } from "./read-histories.ts";

/** The number of inventories that the backup of a cluster keeps. */
const INVENTORIES_MAX = 1_000;

/** Since when the cluster has had an inventory, in ms since 1970, and its catalogue's version. */
interface Stamp {
  readonly time: number;
  readonly version: number;
}

/**
 * Adds an inventory to the backup of a cluster, unless it equals the last one. In an append-only
 * target it then rewrites that one, so that a lifecycle rule keeps it.
 */
export async function writeInventory(
  store: BackupStore,
  cluster: string,
  inventory: Inventory,
  { time, version }: Stamp,
): Promise<void> {
  const records = await listRecords(store, cluster);
  const last = records.at(-1);
  if (last && JSON.stringify(await readRecord(store, last.name)) === JSON.stringify(inventory))
    return store.isAppendOnly ? writeRecord(store, last.name, inventory) : undefined;
  // The clock of the last leader may be ahead.
  const since = last && last.version <= version ? Math.max(time, last.time + 1) : time;
  await writeRecord(store, `inventories/${cluster}/${Math.floor(since)}-${version}`, inventory);
  for (const { name } of records.slice(0, 1 - INVENTORIES_MAX)) await store.remove(name);
}

/**
 * Returns the named keyspaces that the cluster of a history had at a time, in ms since 1970.
 *
 * @throws BackupTargetError
 */
export async function readInventory(
  store: BackupStore,
  history: History,
  time: number,
): Promise<Inventory> {
  const records = await listRecords(store, history.cluster);
  const record = records.findLast((each) => each.time <= time);
  const dated =
    (record && (await readRecord(store, record.name))) ??
    (await inferInventory(store, history, time));
  const missed = await missedKeyspaces(store, records, dated, time);
  return {
    keyspaces: [...dated.keyspaces, ...missed],
    absent: dated.absent.filter(({ name }) => missed.every((each) => each.name !== name)),
  };
}

/**
 * A wrong clock dates a creation too late, or a drop too early. So a keyspace also counts if its
 * own backup has dates on both sides of the time, or an earlier one and the keyspace still exists.
 */
async function missedKeyspaces(
  store: BackupStore,
  records: readonly { readonly name: string; readonly time: number }[],
  dated: Inventory,
  time: number,
): Promise<Inventory["keyspaces"]> {
  if (!Number.isFinite(time)) return [];
  const at = records.findLastIndex((each) => each.time <= time);
  const missed = new Map<string, Inventory["keyspaces"][number]>();
  const seen = new Set(dated.keyspaces.map(({ id }) => id));
  // The last record comes first, because its keyspaces still exist.
  for (const record of new Set([records.at(-1), records[at + 1], records[at - 1]])) {
    const { keyspaces = [] } = (record && (await readRecord(store, record.name))) ?? {};
    for (const keyspace of keyspaces.filter(({ id }) => !seen.has(id))) {
      const { id, name } = keyspace;
      seen.add(id);
      const histories = await readHistories(keyspaceStore(store, name), id);
      const dates = histories.flatMap(({ objects }) => objects.map((each) => each.time));
      const hasLasted = record === records.at(-1) || dates.some((each) => each > time);
      const isFree = dated.keyspaces.every((each) => each.name !== name);
      if (isFree && hasLasted && dates.some((each) => each <= time)) missed.set(name, keyspace);
    }
  }
  return [...missed.values()];
}

async function listRecords(
  store: BackupStore,
  cluster: string,
): Promise<readonly (Stamp & { readonly name: string })[]> {
  return (await store.list(`inventories/${cluster}/`))
    .flatMap((name) => {
      const [, time, version] = /\/(\d+)-(\d+)$/.exec(name) ?? [];
      return time === undefined ? [] : { name, time: Number(time), version: Number(version) };
    })
    .sort((a, b) => a.time - b.time);
}

async function readRecord(store: BackupStore, name: string): Promise<Inventory | undefined> {
  try {
    const record = await unlessRemoved(decodeRecord(name, store.read(name), INVENTORY_BYTES_MAX));
    return record && inventoryIn(name, record);
  } catch (error) {
    if (error instanceof SnapshotFileCorruptError) return undefined;
    throw error;
  }
}

/**
 * A cluster of version 1 writes no inventories. A keyspace then belongs to the last cluster of its
 * cluster name that began before it. If that is another cluster, the operator must decide.
 */
async function inferInventory(
  store: BackupStore,
  history: History,
  time: number,
): Promise<Inventory> {
  const isOfName = ({ origin }: History): boolean =>
    !origin || !history.origin || origin.clusterName === history.origin.clusterName;
  const clusters = (await readHistories(store)).filter(isOfName);
  const isOwn = ({ beganAt }: History): boolean =>
    (clusters.findLast((each) => each.beganAt <= beganAt) ?? clusters[0])?.cluster ===
    history.cluster;
  const keyspaces: Inventory["keyspaces"][number][] = [];
  const absent: AbsentKeyspace[] = [];
  for (const name of archivedKeyspaces(await store.list("keyspaces/"))) {
    const part = keyspaceStore(store, name);
    const begun = (await readHistories(part)).filter(
      (each) => isOfName(each) && each.beganAt <= time,
    );
    const last = begun.findLast(isOwn) ?? begun.at(-1);
    if (last === undefined) continue;
    const archived = await readSettings(part, last.cluster);
    const settings = SETTINGS.parse({ replicas: 3, ...archived, name });
    // The time of the drop is unknown, but it follows the last write.
    if (archived?.isDropped && time > (last.newest?.time ?? 0))
      absent.push({ ...settings, reason: "dropped" });
    else if (isOwn(last)) keyspaces.push({ ...settings, id: last.cluster });
    else absent.push({ ...settings, reason: "not-restored" });
  }
  return { keyspaces, absent };
}
