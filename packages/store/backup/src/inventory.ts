import { hexId } from "@holdfast/base";
import {
  ABSENT,
  type AbsentKeyspace,
  checkSettings,
  type KeyspaceSettings,
  SETTINGS,
} from "@holdfast/keyspaces";
import { SnapshotFileCorruptError } from "./snapshot-file/snapshot-format.ts";

/** The maximum size of a record with an inventory, in bytes. */
export const INVENTORY_BYTES_MAX: number = 1024 * 1024;

/** The named keyspaces of a cluster, without their data and their nodes (decision 75). */
export interface Inventory {
  /** The ids have hexadecimal digits. */
  readonly keyspaces: readonly (KeyspaceSettings & { readonly id: string })[];
  readonly absent: readonly AbsentKeyspace[];
}

export function inventoryOf(catalogue: {
  readonly keyspaces: readonly (KeyspaceSettings & { readonly id: number })[];
  readonly absent?: readonly AbsentKeyspace[] | undefined;
}): Inventory {
  return {
    keyspaces: catalogue.keyspaces.map((each) => ({ ...SETTINGS.parse(each), id: hexId(each.id) })),
    absent: ABSENT.array().parse(catalogue.absent ?? []),
  };
}

/** @throws SnapshotFileCorruptError with `name` */
export function inventoryIn(name: string, record: Readonly<Record<string, unknown>>): Inventory {
  try {
    const keyspaces = (record["keyspaces"] as readonly { readonly id: unknown }[]).map((each) => ({
      ...SETTINGS.parse(each),
      id: hexId(BigInt(`0x${each.id}`)),
    }));
    const absent = ABSENT.array().parse(record["absent"]);
    for (const settings of [...keyspaces, ...absent]) checkSettings(settings);
    return { keyspaces, absent };
  } catch (cause) {
    throw new SnapshotFileCorruptError(`${name}: its keyspace list is corrupted`, { cause });
  }
}
