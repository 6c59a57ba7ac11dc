import { bytesOf } from "./bytes.ts";
import { type Draft, discardDraft, draft } from "./draft.ts";
import { isSameState, type KeyState } from "./key-state.ts";
import type { KeyWriter } from "./use-key-writer.ts";
import { ValueView } from "./value-view.tsx";

const ROWS_MAX = 20;

/** "Save" never replaces a change of someone else. "Overwrite" replaces the one that is shown. */
export function KeyEditor({
  edited,
  current,
  writer,
}: {
  readonly edited: Draft;
  /** `undefined` if the key cannot be read. */
  readonly current: KeyState | undefined;
  readonly writer: KeyWriter;
}) {
  const { keyspace, key, opened, text } = edited;
  const saveOver = (seen: KeyState): void =>
    void writer.write({ keyspace, key, seen, value: bytesOf(text) });
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    saveOver(opened);
  };
  const cancel = (): void => {
    if (discardDraft()) writer.dismissRejection();
  };
  return (
    <form class="editor" onSubmit={submit}>
      <label>
        Value
        <textarea
          rows={Math.min(ROWS_MAX, text.split("\n").length + 2)}
          value={text}
          readOnly={writer.isBusy}
          spellcheck={false}
          onInput={({ currentTarget }) => {
            draft.value = { ...edited, text: currentTarget.value };
          }}
        />
      </label>
      <div class="buttons">
        <button type="submit">{writer.isBusy ? "Saving…" : "Save"}</button>
        <button type="button" class="quiet" onClick={cancel}>
          Cancel
        </button>
      </div>
      {!writer.isBusy && current !== undefined && !isSameState(current, opened) && (
        <div class="conflict">
          <p role="status">
            The key has changed since you opened the editor.{" "}
            {current.value === undefined ? "It does not exist now." : "Its value is now:"}
          </p>
          {current.value !== undefined && <ValueView value={current.value} />}
          <button type="button" class="quiet danger" onClick={() => saveOver(current)}>
            Overwrite this change
          </button>
        </div>
      )}
    </form>
  );
}
