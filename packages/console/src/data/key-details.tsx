import { useEffect, useState } from "preact/hooks";
import { cluster } from "../cluster-poller.ts";
import { byteCount, number } from "../format.ts";
import { useValue } from "../observable.ts";
import { useKeptFocus } from "../use-kept-focus.ts";
import { bytesOf, fromBase64, keyName, textOf } from "./bytes.ts";
import { differenceOf } from "./difference.ts";
import { type KeyChange, useKeyHistory } from "./key-history.ts";
import { writeKey } from "./key-writer.ts";
import { leaseName } from "./leases.ts";
import { whenCreatedExactly } from "./revision-time.ts";
import { readableValues } from "./value-format.ts";
import { ValueView } from "./value-view.tsx";

const CHANGES_SHOWN = 20;

/** Shows a key, its history, and what happens to it. `id` is the key as base64, and `close` the link to the list of keys. */
export function KeyDetails({ id, close }: { readonly id: string; readonly close: string }) {
  const { changes, since, isRead, failure } = useKeyHistory(id);
  const state = useValue(cluster);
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
          {value === undefined ? "Deleted" : "Changed"} {whenCreatedExactly(latest.revision, state)}
          , at revision {number(latest.revision)}
          {value !== undefined && ` · ${byteCount(value.length)}`}
          {latest.lease !== "0" && ` · with lease ${leaseName(latest.lease)}`}
        </p>
      )}
      {isEditing ? (
        <Editor id={id} latest={latest} close={() => setEditing(false)} />
      ) : (
        <>
          {value !== undefined && <ValueView value={value} />}
          {isRead && (value === undefined || textOf(value) !== undefined) && (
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
              revision {number(change.revision)} · {whenCreatedExactly(change.revision, state)}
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
  if (previous === text) return <p class="muted">written again with the same value</p>;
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
        "Not saved: the key has changed since you opened it. Compare, then save again to replace that change.",
      );
    } catch (refusal) {
      setFailure(`Not saved: ${(refusal as Error).message}`);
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
