import type { ClusterId, StoreId } from "@holdfast/base";
import type { Machine } from "../machine/machine.ts";

/** A directory below `keyspaces/`. */
export interface FoundStore {
  readonly path: string;
  readonly keyspace: ClusterId;
  readonly storeId: StoreId;
  /** Such as `damaged`; `undefined` for a store that may run. */
  readonly suffix: string | undefined;
}

/** Returns `undefined` unless the path is that of a store. */
export function storeAt(path: string): FoundStore | undefined {
  const [, id, storeId, suffix] = /^keyspaces\/(\w+)-(\w+)(?:\.(\w+))?$/.exec(path) ?? [];
  if (id === undefined) return undefined;
  return {
    path,
    keyspace: Number.parseInt(id, 16) as ClusterId,
    storeId: storeId as StoreId,
    suffix,
  };
}

export function storesOn({ disk }: Machine): readonly FoundStore[] {
  return disk.list("keyspaces").flatMap((name) => storeAt(`keyspaces/${name}`) ?? []);
}
