import { byteCount } from "@holdfast/base";
import { useEffect, useReducer, useRef } from "preact/hooks";
import { chosenKeyspace } from "../address.ts";
import { SourceNote } from "../source-note.tsx";
import { useKeptFocus } from "../use-kept-focus.ts";
import { editableText, fromBase64, keyName } from "./bytes.ts";
import { draft } from "./draft.ts";
import { describeRevision, HistoryList } from "./history-list.tsx";
import { KeyEditor } from "./key-editor.tsx";
import { readKey } from "./key-requests.ts";
import { type KeyState, NO_LEASE } from "./key-state.ts";
import { leaseName } from "./leases.ts";
import { useChosen } from "./use-chosen.ts";
import { type KeyWriter, useKeyWriter } from "./use-key-writer.ts";
import { ValueView } from "./value-view.tsx";

/**
 * Shows a key, its history, and what happens to it. `id` is the key as base64, and `close` the link
 * to the list of keys.
 */
export function KeyDetails({ id, close }: { readonly id: string; readonly close: string }) {
  const keyspace = chosenKeyspace();
  const [refreshes, refresh] = useReducer<number, void>((count) => count + 1, 0);
  const known = useRef<KeyState>(undefined);
  const source = useChosen((options) => readKey(id, options, known.current), [refreshes]);
  const current = source.value;
  known.current = current;
  const writer = useKeyWriter(current, refresh);
  const edited = draft.value;
  const place = useKeptFocus(edited ? "textarea" : ".buttons button");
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
      {writer.problems.map((problem) => (
        <p key={problem} role="alert">
          {problem}
        </p>
      ))}
      <SourceNote source={source} denied="You do not have permission to read this key." />
      {current && <p class="muted">{describeKey(current, keyspace)}</p>}
      {edited && <KeyEditor edited={edited} current={current} writer={writer} />}
      {!edited && current?.value && <ValueView value={current.value} />}
      {!edited && current && <Actions id={id} current={current} writer={writer} />}
      {current && <HistoryList id={id} keyspace={keyspace} refreshes={refreshes} />}
    </article>
  );
}

function describeKey({ revision, value, lease }: KeyState, keyspace: string): string {
  if (value === undefined) return "This key does not exist.";
  const leased = lease === NO_LEASE ? "" : ` · with lease ${leaseName(lease)}`;
  return `Changed in ${describeRevision(revision, keyspace)} · ${byteCount(value.length)}${leased}`;
}

function Actions({
  id: key,
  current,
  writer,
}: {
  readonly id: string;
  readonly current: KeyState;
  readonly writer: KeyWriter;
}) {
  const keyspace = chosenKeyspace();
  const text = editableText(current.value ?? new Uint8Array());
  const edit = (openedText: string): void => {
    writer.dismissRejection();
    draft.value = { keyspace, key, opened: current, openedText, text: openedText };
  };
  const remove = (): void => {
    if (confirm(`Delete the key “${keyName(fromBase64(key))}”?`))
      void writer.write({ keyspace, key, seen: current, value: undefined });
  };
  return (
    <div class="buttons">
      {text !== undefined && (
        <button type="button" class="quiet" onClick={() => edit(text)}>
          {current.value === undefined ? "Create it" : "Edit"}
        </button>
      )}
      {current.value !== undefined && (
        <button type="button" class="quiet danger" onClick={remove}>
          Delete the key
        </button>
      )}
    </div>
  );
}
