import { exactText } from "./core/calls/entry.ts";
import type { Lifetime } from "./core/calls/operations.ts";
import type { Namespace } from "./core/namespace.ts";

/**
 * The keys of one name. Slashes are escaped, so that the name `a` contains neither `ab` nor `a/b`.
 */
export function folderOf(store: Namespace, name: string): Namespace {
  return store.namespace(`${encodeURIComponent(name)}/`);
}

/** An adapter writes only text keys, so a binary key belongs to another program. */
export function isItem({ keyBytes }: { readonly keyBytes: Uint8Array }): boolean {
  return exactText(keyBytes) !== undefined;
}

/** Rounds up, to at least a second. 0 and infinity mean no expiry. */
export function lifetimeOf(seconds: number): Lifetime {
  if (seconds === 0 || seconds === Number.POSITIVE_INFINITY) return {};
  return { ttlSeconds: Math.max(1, Math.ceil(seconds)) };
}
