import { byteCount, Semaphore } from "@holdfast/base";
import { useEffect, useRef, useState } from "preact/hooks";
import { address, linkToData, replaceAddress } from "../address.ts";
import { cluster } from "../cluster-poller.ts";
import { keyCount, number, timeOfDay } from "../format.ts";
import { call, gateway } from "../requests.ts";
import { SourceNote } from "../source-note.tsx";
import { fromBase64, isBase64, keyName, textOf } from "./bytes.ts";
import { KeyRow } from "./key-row.tsx";
import { useChosen, WITHOUT_LEADER } from "./use-chosen.ts";

const ENTRIES_AT_FIRST = 100;
/** The most that a node returns. */
const ENTRIES_MAX = 1_000;
/** A folder pauses this many times as long as its measurement took, to keep the node's load low. */
const PAUSE_FACTOR = 20;
/** The tree tells the time of its measurement if it pauses longer than this, in ms. */
const DATED_AFTER_MS = 5_000;
/** A node groups longer keys by this many bytes, and cannot measure such a prefix. */
const PREFIX_BYTES_MAX = 1_024;
const MEASURE_MS_MAX = 600_000;
/** A browser opens only six connections to a node, and other requests need some of them. */
const MEASUREMENTS = new Semaphore(2);

/** The gateway omits zeros, and sends 64-bit numbers as text. */
type Size = Partial<
  Readonly<Record<"keys" | "live_bytes" | "history_bytes" | "mod_revision", string>>
>;

interface Entry {
  /** In base64, like all keys and prefixes in this file. */
  readonly prefix: string;
  readonly is_key?: boolean;
  readonly size: Size;
}

interface Measured {
  readonly total?: Size;
  readonly largest?: readonly Entry[];
  readonly omitted?: string;
  readonly partial?: boolean;
  readonly estimated?: boolean;
  readonly stale?: boolean;
  /** The shorter of the last two measurements, so that one stall causes no long pause. */
  readonly tookMs: number;
}

interface Place {
  readonly prefix: string;
  readonly selected: string;
}

/** All keys as folders, with their counts and sizes. */
export function KeyTree({ selected }: { readonly selected: string }) {
  const folder = useFolder("");
  const { source } = folder;
  const { total = {}, partial, estimated, tookMs = 0 } = source.value ?? {};
  const isDated = source.state === "live" && PAUSE_FACTOR * tookMs > DATED_AFTER_MS;
  return (
    <>
      <SourceNote source={source} denied="You do not have permission to read any key." />
      <p class="muted count">
        <span>
          {source.value && (
            <>
              {keyCount(Number(total.keys ?? 0))}
              {partial && " that you may read"}, {sizeText(total)}
              {estimated && " (estimated)"}
              {isDated && source.readAt && `, measured at ${timeOfDay(source.readAt)}`}
            </>
          )}
        </span>
        <a href={linkToData({ view: "list" })}>List in order</a>
      </p>
      <ul class="tree" aria-label="Keys by folder">
        <Entries folder={folder} prefix="" selected={selected} />
      </ul>
    </>
  );
}

function useFolder(prefix: string) {
  const [limit, setLimit] = useState(ENTRIES_AT_FIRST);
  const lastMs = useRef(Number.POSITIVE_INFINITY);
  // A measurement may take minutes, so only the cluster's state shows that its node has stopped.
  const node = gateway.value;
  const { nodes } = cluster.value;
  const isUp = nodes.length === 0 || nodes.some((one) => one.url === node && one.isUp);
  const source = useChosen(
    (given) => {
      const options = { ...given, node, timeoutMs: isUp ? MEASURE_MS_MAX : undefined };
      return MEASUREMENTS.run(async (): Promise<Measured> => {
        const since = performance.now();
        const answer = await call<object>("/v3/holdfast/prefixes", { prefix, limit }, options);
        const before = lastMs.current;
        lastMs.current = performance.now() - since;
        return { ...answer, tookMs: Math.min(before, lastMs.current) };
      });
    },
    [limit, isUp],
    {
      pauseMsAfter: ({ tookMs }) => PAUSE_FACTOR * tookMs,
      whyStale: ({ stale }) => (stale ? WITHOUT_LEADER : undefined),
    },
  );
  return { source, showMore: limit < ENTRIES_MAX ? () => setLimit(ENTRIES_MAX) : undefined };
}

function Entries({
  folder: { source, showMore },
  prefix,
  selected,
}: Place & { readonly folder: ReturnType<typeof useFolder> }) {
  const answer = source.value;
  const omitted = Number(answer?.omitted ?? 0);
  const text = textOf(fromBase64(prefix));
  return (
    <>
      {answer?.largest?.toSorted(foldersFirst).map((entry) => (
        <TreeEntry
          key={`${entry.is_key} ${entry.prefix}`}
          entry={entry}
          prefix={prefix}
          selected={selected}
        />
      ))}
      {omitted > 0 && (
        <li class="note">
          <span class="muted">
            {number(omitted)} more{answer?.estimated ? "" : ", none larger"}
          </span>
          {showMore && (
            <button
              type="button"
              class="quiet"
              onClick={({ currentTarget }) => {
                // This button disappears, so the keyboard continues from the row above it.
                currentTarget
                  .closest("li")
                  ?.previousElementSibling?.querySelector<HTMLElement>(".row")
                  ?.focus();
                showMore();
              }}
            >
              Show more
            </button>
          )}
          {text && <a href={linkToData({ prefix: text })}>List in order</a>}
        </li>
      )}
    </>
  );
}

function TreeEntry({ entry, prefix: parent, selected }: Place & { readonly entry: Entry }) {
  const { prefix, size } = entry;
  const isOpen = openFolders().includes(prefix);
  useEffect(() => {
    if (!entry.is_key && !isOpen && contains(prefix, selected)) setOpen(prefix, true);
  }, []);
  const bytes = fromBase64(prefix);
  const name = bytes.subarray(prefix === parent ? 0 : atob(parent).length);
  const keys = Number(size.keys ?? 0);
  const cells = (
    <>
      <span class="key">{keyName(name)}</span>{" "}
      {(keys === 0 || !entry.is_key) && <small>{keys === 0 ? "deleted" : keyCount(keys)}</small>}{" "}
      <small class="size" title={sizeText(size)}>
        {byteCount(bytesOf(size))}
      </small>
    </>
  );
  if (entry.is_key) {
    const href = linkToData({ key: prefix });
    return (
      <KeyRow href={href} revision={size.mod_revision} isSelected={prefix === selected}>
        {cells}
      </KeyRow>
    );
  }
  if (bytes.length >= PREFIX_BYTES_MAX) {
    // The node may have cut the last character, and a search needs text.
    const start = [0, 1, 2, 3].map((cut) => textOf(bytes.subarray(0, bytes.length - cut)));
    const href = linkToData({ view: "list", prefix: start.find(Boolean) ?? "" });
    return (
      <KeyRow href={href} revision={size.mod_revision} isSelected={false}>
        {cells}
      </KeyRow>
    );
  }
  return (
    <li>
      <button
        type="button"
        class="row"
        aria-expanded={isOpen}
        onClick={() => setOpen(prefix, !isOpen)}
      >
        {cells}
      </button>
      {isOpen && <OpenFolder prefix={prefix} selected={selected} />}
    </li>
  );
}

function OpenFolder({ prefix, selected }: Place) {
  const folder = useFolder(prefix);
  return (
    <ul>
      {folder.source.state !== "live" && (
        <li class="note">
          <SourceNote source={folder.source} />
        </li>
      )}
      <Entries folder={folder} prefix={prefix} selected={selected} />
    </ul>
  );
}

/** The URL lists the open folders, so that a reload or a link shows the same tree. */
function openFolders(): readonly string[] {
  return address.value.parameters.get("open")?.split(".") ?? [];
}

/** Closing a folder also closes the folders in it. */
function setOpen(prefix: string, isOpen: boolean): void {
  const open = isOpen
    ? [...openFolders(), prefix]
    : openFolders().filter((folder) => !contains(prefix, folder));
  const parameters = Object.fromEntries(address.value.parameters);
  replaceAddress(linkToData({ ...parameters, open: open.join(".") }));
}

/** `key` comes from the URL, which may be mistyped. */
function contains(prefix: string, key: string): boolean {
  return isBase64(key) && atob(key).startsWith(atob(prefix));
}

/** By name and not by size, so that rows stay in place while their sizes change. */
function foldersFirst(a: Entry, b: Entry): number {
  const byKind = Number(a.is_key ?? false) - Number(b.is_key ?? false);
  return byKind || (atob(a.prefix) < atob(b.prefix) ? -1 : 1);
}

function bytesOf(size: Size): number {
  return Number(size.live_bytes ?? 0) + Number(size.history_bytes ?? 0);
}

function sizeText({ live_bytes: live = "0", history_bytes: history = "0" }: Size): string {
  return `${byteCount(Number(live))} live, ${byteCount(Number(history))} of history`;
}
