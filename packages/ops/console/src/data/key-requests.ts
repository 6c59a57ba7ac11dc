import { messageOf } from "@holdfast/base";
import { RequestFailure } from "../request-failure.ts";
import { call } from "../requests.ts";
import { holds, isSameState, type KeyState, versionOf } from "./key-state.ts";
import { type Range, readRange } from "./read-range.ts";
import type { ReadOptions } from "./use-chosen.ts";

/** Reads a key, given as base64. Returns `known` itself, without its transfer, if it is current. */
export async function readKey(
  key: string,
  options: ReadOptions,
  known?: KeyState,
): Promise<KeyState> {
  if (known !== undefined) {
    const found = stateOf(await readRange({ key, keys_only: true }, options));
    if (isSameState(found, known)) return known;
  }
  return stateOf(await readRange({ key }, options));
}

function stateOf({ header, kvs }: Range): KeyState {
  return { ...versionOf(kvs?.[0]), store: header.cluster_id };
}

/** A change of one key, which takes effect only if the key is still as the user has seen it. */
export interface KeyWrite {
  readonly keyspace: string;
  /** As base64. */
  readonly key: string;
  readonly seen: KeyState;
  /** `undefined` deletes the key. */
  readonly value: Uint8Array | undefined;
}

export type WriteOutcome =
  { readonly kind: "done" } | { readonly kind: "rejected" | "unknown"; readonly reason: string };

export async function writeKey({ keyspace, key, seen, value }: KeyWrite): Promise<WriteOutcome> {
  const { revision } = seen;
  const change =
    value === undefined
      ? { request_delete_range: { key } }
      : { request_put: { key, value: value.toBase64(), ignore_lease: revision > 0 } };
  const txn = {
    compare: [{ key, target: "MOD", result: "EQUAL", mod_revision: revision }],
    success: [change],
  };
  let isSent = false;
  try {
    // A transaction can compare the revision, but cannot notice that the keyspace is another one.
    let found = await readKey(key, { keyspace }, seen);
    if (found === seen) {
      isSent = true;
      const { succeeded } = await call<{ succeeded?: boolean }>("/v3/kv/txn", txn, { keyspace });
      if (succeeded) return { kind: "done" };
      found = await readKey(key, { keyspace });
    }
    // The change may be our own: a browser repeats a request if its connection breaks.
    if (holds(found, value)) return { kind: "done" };
    return { kind: "rejected", reason: "the key has changed" };
  } catch (failure) {
    const isCertain = !isSent || (failure instanceof RequestFailure && failure.isRejection);
    return { kind: isCertain ? "rejected" : "unknown", reason: messageOf(failure) };
  }
}
