import { useEffect, useState } from "preact/hooks";
import { callChosen, RequestFailure, stream } from "../requests.ts";
import { fromBase64 } from "./bytes.ts";

/** One change of a key. */
export interface KeyChange {
  readonly revision: number;
  /** `undefined` if the key was deleted. */
  readonly value: Uint8Array | undefined;
  /** The number of changes since the key was created. */
  readonly version: number;
  /** The id of its lease as a decimal number; `0` if it has none. */
  readonly lease: string;
}

export interface KeyHistory {
  /** The newest first. */
  readonly changes: readonly KeyChange[];
  /** The history is complete from this revision on. */
  readonly since: number;
  /** Whether the current value is known. */
  readonly isRead: boolean;
  readonly failure: string;
}

/** A key-value pair as the JSON gateway returns it. */
export interface GatewayPair {
  readonly key: string;
  readonly value?: string;
  readonly mod_revision: string;
  readonly version?: string;
  readonly lease?: string;
}

interface WatchResponse {
  readonly header: { readonly revision: string };
  readonly created?: boolean;
  readonly canceled?: boolean;
  readonly cancel_reason?: string;
  readonly compact_revision?: string;
  readonly events?: readonly { readonly type?: "DELETE"; readonly kv: GatewayPair }[];
}

/**
 * The history covers this many revisions of the store, and always the last change of a key that
 * exists.
 */
const REVISIONS = 100_000;
const CHANGES_MAX = 100;
/** A broken watch begins again after this time, in ms. */
const RETRY_MS = 1_000;
const NOTHING: KeyHistory = { changes: [], since: 0, isRead: false, failure: "" };

/**
 * Follows the past and future changes of a key with one watch that begins at an old revision. `key`
 * is base64.
 */
export function useKeyHistory(key: string): KeyHistory {
  const [history, setHistory] = useState(NOTHING);
  useEffect(() => {
    const ended = new AbortController();
    setHistory(NOTHING);
    void follow(key, ended.signal, setHistory);
    return () => ended.abort();
  }, [key]);
  return history;
}

type Show = (change: (history: KeyHistory) => KeyHistory) => void;

async function follow(key: string, signal: AbortSignal, show: Show): Promise<void> {
  let compacted = 0;
  while (!signal.aborted) {
    const found = await watch(key, signal, show, compacted).catch((failure: Error) => {
      if (!signal.aborted) show((last) => ({ ...last, failure: failure.message }));
      return undefined;
    });
    if (found !== undefined) compacted = found;
    else await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  }
}

/** Returns the compact revision if the store has compacted more than `compacted`. */
async function watch(
  key: string,
  signal: AbortSignal,
  show: Show,
  compacted: number,
): Promise<number | undefined> {
  const { header, kvs = [] } = await callChosen<{
    readonly header: { readonly revision: string };
    readonly kvs?: readonly GatewayPair[];
  }>("/v3/kv/range", { key, serializable: true });
  const revision = Number(header.revision);
  const current = kvs.map((kv) => changeOf({ kv }));
  // Reading the past may take long, so the value comes first.
  show(() => ({ changes: current, since: revision, isRead: true, failure: "" }));
  const lastChange = current[0]?.revision;
  const since = Math.max(compacted + 1, Math.min(lastChange ?? revision, revision - REVISIONS));
  let changes: readonly KeyChange[] = [];
  const request = { create_request: { key, start_revision: since } };
  for await (const response of stream<WatchResponse>("/v3/watch", request, signal)) {
    const compactRevision = Number(response.compact_revision ?? 0);
    if (compactRevision > compacted) return compactRevision;
    if (response.canceled)
      throw new RequestFailure(response.cancel_reason ?? "the watch was closed");
    const newest = (response.events ?? []).map(changeOf).toReversed();
    changes = [...newest, ...changes].slice(0, CHANGES_MAX);
    const [latest] = changes;
    const oldest = changes.length === CHANGES_MAX ? (changes.at(-1)?.revision ?? since) : since;
    if (latest !== undefined && isCurrent(latest, { lastChange, revision })) {
      show(() => ({ changes, since: oldest, isRead: true, failure: "" }));
    }
  }
  return undefined;
}

/** Whether a change is the latest one, and not one of the past that the watch is still reading. */
function isCurrent(
  change: KeyChange,
  read: { readonly lastChange: number | undefined; readonly revision: number },
): boolean {
  if (read.lastChange !== undefined) return change.revision >= read.lastChange;
  return change.value === undefined || change.revision > read.revision;
}

function changeOf({ type, kv }: { readonly type?: "DELETE"; readonly kv: GatewayPair }): KeyChange {
  return {
    revision: Number(kv.mod_revision),
    value: type === "DELETE" ? undefined : fromBase64(kv.value),
    version: Number(kv.version ?? 0),
    lease: kv.lease ?? "0",
  };
}
