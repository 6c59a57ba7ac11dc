import { useRef, useState } from "preact/hooks";
import { cluster } from "../cluster-poller.ts";
import { number } from "../format.ts";
import { ListTotal } from "../list-total.tsx";
import { SourceNote } from "../source-note.tsx";
import { textOf } from "./bytes.ts";
import { differenceOf } from "./difference.ts";
import { type KeyHistory, readHistory } from "./key-history.ts";
import { holds, type KeyVersion } from "./key-state.ts";
import { whenCreatedExactly } from "./revision-time.ts";
import { useChosen } from "./use-chosen.ts";
import { readableValues } from "./value-format.ts";

const CHANGES_SHOWN = 20;

/** The changes of a key. It has its own source, because reading the past may take long. */
export function HistoryList({
  id,
  keyspace,
  refreshes,
}: {
  readonly id: string;
  readonly keyspace: string;
  /** Each new value starts a read at once. */
  readonly refreshes: number;
}) {
  const known = useRef<KeyHistory>(undefined);
  const source = useChosen((options) => readHistory(id, options, known.current), [refreshes]);
  known.current = source.value;
  const [shown, setShown] = useState(CHANGES_SHOWN);
  const { changes = [], since = 0 } = source.value ?? {};
  return (
    <section class="history">
      <h3>History</h3>
      <SourceNote source={source} />
      <ol>
        {changes.slice(0, shown).map((change, at) => (
          <li key={change.revision}>
            <small>{describeRevision(change.revision, keyspace)}</small>
            <ChangeText change={change} before={changes[at + 1]} />
          </li>
        ))}
      </ol>
      <ListTotal
        shown={shown}
        total={changes.length}
        noun="recent changes"
        showMore={() => setShown(Number.POSITIVE_INFINITY)}
      />
      {changes.length <= shown && since > 1 && (
        <p class="muted">Changes before revision {number(since)} are not shown.</p>
      )}
    </section>
  );
}

/** Such as `revision 7 · at 14:03:59 (5 min ago)`. */
export function describeRevision(revision: number, keyspace: string): string {
  // The nodes remember the times of revisions only for `default`.
  const time = keyspace === "" ? whenCreatedExactly(revision, cluster.value) : undefined;
  return `revision ${number(revision)}${time === undefined ? "" : ` · ${time}`}`;
}

function ChangeText({
  change,
  before,
}: {
  readonly change: KeyVersion;
  readonly before: KeyVersion | undefined;
}) {
  if (change.value === undefined) return <p class="removed">deleted</p>;
  const text = lineOf(change.value);
  const previous = before?.value === undefined ? undefined : lineOf(before.value);
  if (previous === undefined) return <pre>{text}</pre>;
  if (holds(change, before?.value)) return <p class="muted">rewritten with the same value</p>;
  const { before: start, removed, added, after } = differenceOf(previous, text);
  return (
    <pre>
      {start}
      {removed !== "" && <del>{removed}</del>}
      {added !== "" && <ins>{added}</ins>}
      {after}
    </pre>
  );
}

function lineOf(value: Uint8Array): string {
  return textOf(value) ?? readableValues(value)[0]?.text ?? "";
}
