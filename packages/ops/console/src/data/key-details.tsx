import { byteCount } from "@holdfast/base";
import { useEffect, useState } from "preact/hooks";
import { cluster } from "../cluster-poller.ts";
import { number } from "../format.ts";
import { callChosen, chosenKeyspace } from "../requests.ts";
import { useKeptFocus } from "../use-kept-focus.ts";
import { bytesOf, fromBase64, keyName, textOf, toBase64 } from "./bytes.ts";
import { type KeyChange, useKeyHistory } from "./key-history.ts";
import { leaseName } from "./leases.ts";
import { whenCreatedExactly } from "./revision-time.ts";
import type { ValueFormat } from "./value-format.ts";
import { readableValues } from "./value-format.ts";

const CHANGES_SHOWN = 20;

/**
 * Shows a key, its history, and what happens to it. `id` is the key as base64, and `close` the link
 * to the list of keys.
 */
export function KeyDetails({ id, close }: { readonly id: string; readonly close: string }) {
  const { changes, since, isRead, failure } = useKeyHistory(id);
  const state = cluster.value;
  // The nodes remember the times of revisions only for `default`.
  const timeOf = (revision: number, before: string, after = ""): string =>
    chosenKeyspace() === "" ? before + whenCreatedExactly(revision, state) + after : "";
  const [isEditing, setEditing] = useState(false);
  const [shown, setShown] = useState(CHANGES_SHOWN);
  const [latest] = changes;
  const value = latest?.value;
  const place = useKeptFocus(isEditing ? "textarea" : "button.edit");
  // On a phone, the details replace the list with the link that had the focus.
  useEffect(() => place.current?.querySelector("h2")?.focus(), []);
  return (
    <article ref={place} class="card details">
      <header>
        <h2 class="key" tabIndex={-1}>
          {keyName(fromBase64(id))}
        </h2>
        <a href={close}>Close</a>
      </header>
      {failure !== "" && <p role="alert">{failure}</p>}
      {isRead && value === undefined && <p class="muted">This key does not exist.</p>}
      {latest !== undefined && (
        <p class="muted">
          {value === undefined ? "Deleted" : "Changed"}
          {timeOf(latest.revision, " ", ",")} at revision {number(latest.revision)}
          {value !== undefined && ` · ${byteCount(value.length)}`}
          {latest.lease !== "0" && ` · with lease ${leaseName(latest.lease)}`}
        </p>
      )}
      {isEditing ? (
        <Editor id={id} latest={latest} close={() => setEditing(false)} />
      ) : (
        <>
          {value !== undefined && <ValueView value={value} />}
          {isRead && (value === undefined || editableText(value) !== undefined) && (
            <p>
              <button type="button" class="quiet edit" onClick={() => setEditing(true)}>
                {value === undefined ? "Create it" : "Edit"}
              </button>
            </p>
          )}
        </>
      )}
      <h3>History</h3>
      <ol class="history">
        {changes.slice(0, shown).map((change, at) => (
          <li key={change.revision}>
            <small>
              revision {number(change.revision)}
              {timeOf(change.revision, " · ")}
            </small>
            <ChangeText change={change} before={changes[at + 1]} />
          </li>
        ))}
      </ol>
      {changes.length > shown && (
        <button type="button" class="quiet" onClick={() => setShown(changes.length)}>
          Show {changes.length - shown} older changes
        </button>
      )}
      {isRead && changes.length <= shown && since > 1 && (
        <p class="muted">Changes before revision {number(since)} are not shown.</p>
      )}
    </article>
  );
}

function ChangeText({
  change,
  before,
}: {
  readonly change: KeyChange;
  readonly before: KeyChange | undefined;
}) {
  if (change.value === undefined) return <p class="removed">deleted</p>;
  const text = lineOf(change.value);
  const previous = before?.value === undefined ? undefined : lineOf(before.value);
  if (previous === undefined) return <pre>{text}</pre>;
  if (previous === text) return <p class="muted">rewritten with the same value</p>;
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

/**
 * Returns the text of a value that the editor would save unchanged. A text area removes carriage
 * returns.
 */
export function editableText(value: Uint8Array): string | undefined {
  const text = textOf(value);
  return text?.includes("\r") ? undefined : text;
}

function Editor({
  id,
  latest,
  close,
}: {
  readonly id: string;
  readonly latest: KeyChange | undefined;
  readonly close: () => void;
}) {
  // The watch may show a newer value while the user types.
  const [seen, setSeen] = useState(latest);
  const [text, setText] = useState(() => textOf(seen?.value ?? new Uint8Array()) ?? "");
  const [failure, setFailure] = useState("");
  const write = async (value: Uint8Array | undefined): Promise<void> => {
    const revision = seen?.value === undefined ? 0 : seen.revision;
    try {
      if (await writeKey({ key: id, revision, value })) return close();
      setSeen(latest);
      setFailure(
        "Not saved: the key has changed since you opened it. Review the change, then save again to overwrite it.",
      );
    } catch (rejection) {
      setFailure(`Not saved: ${(rejection as Error).message}`);
    }
  };
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    void write(bytesOf(text));
  };
  return (
    <form class="editor" onSubmit={submit}>
      <label>
        Value
        <textarea
          rows={Math.min(20, text.split("\n").length + 2)}
          value={text}
          spellcheck={false}
          onInput={({ currentTarget }) => setText(currentTarget.value)}
        />
      </label>
      {failure !== "" && <p role="alert">{failure}</p>}
      <div class="buttons">
        <button type="submit">Save</button>
        <button type="button" class="quiet" onClick={close}>
          Cancel
        </button>
        {seen?.value !== undefined && (
          <button type="button" class="quiet danger" onClick={() => void write(undefined)}>
            Delete the key
          </button>
        )}
      </div>
    </form>
  );
}

/**
 * How a text changed: the part that was removed or added, with a little of the unchanged text
 * around it.
 */
export interface Difference {
  readonly before: string;
  readonly removed: string;
  readonly added: string;
  readonly after: string;
}

const CONTEXT_MAX = 60;

/** Finds the one part that differs between two texts. */
export function differenceOf(from: string, to: string): Difference {
  const shorter = Math.min(from.length, to.length);
  let start = 0;
  while (start < shorter && from[start] === to[start]) start++;
  let end = 0;
  while (end < shorter - start && from.at(-1 - end) === to.at(-1 - end)) end++;
  const before = to.slice(0, start);
  const after = to.slice(to.length - end);
  return {
    before: before.length > CONTEXT_MAX ? `…${before.slice(-CONTEXT_MAX)}` : before,
    removed: from.slice(start, from.length - end),
    added: to.slice(start, to.length - end),
    after: after.length > CONTEXT_MAX ? `${after.slice(0, CONTEXT_MAX)}…` : after,
  };
}

/** A change of one key, which takes effect only if nobody has changed the key since `revision`. */
export interface KeyWrite {
  /** As base64. */
  readonly key: string;
  /** The revision of the last change that the user has seen; 0 if the key must not exist. */
  readonly revision: number;
  /** `undefined` deletes the key. */
  readonly value: Uint8Array | undefined;
}

/** Returns whether the change took effect. */
async function writeKey({ key, revision, value }: KeyWrite): Promise<boolean> {
  const unchanged = { key, target: "MOD", result: "EQUAL", mod_revision: revision };
  const change =
    value === undefined
      ? { request_delete_range: { key } }
      : { request_put: { key, value: toBase64(value), ignore_lease: revision > 0 } };
  const { succeeded } = await callChosen<{ readonly succeeded?: boolean }>("/v3/kv/txn", {
    compare: [unchanged],
    success: [change],
  });
  return succeeded === true;
}

/** Shows a value in the format that the user chooses. */
function ValueView({ value }: { readonly value: Uint8Array }) {
  const [chosen, choose] = useState<ValueFormat>();
  const readable = readableValues(value);
  const shown = readable.find(({ format }) => format === chosen) ?? readable[0];
  return (
    <>
      <fieldset class="choice">
        <legend class="hidden">Format</legend>
        {readable.map(({ format }) => (
          <label key={format}>
            <input
              type="radio"
              name="format"
              checked={format === shown?.format}
              onChange={() => choose(format)}
            />
            {format}
          </label>
        ))}
      </fieldset>
      <pre class="value">{shown?.text}</pre>
    </>
  );
}
