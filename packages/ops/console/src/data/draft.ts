import { type Signal, signal } from "@preact/signals";
import type { KeyState } from "./key-state.ts";

/** The text in the editor. It outlives the editor when a login expires. */
export interface Draft {
  readonly keyspace: string;
  /** As base64. */
  readonly key: string;
  /** The key as it was when the user opened the editor. */
  readonly opened: KeyState;
  readonly openedText: string;
  readonly text: string;
}

/** `undefined` while the editor is closed. */
export const draft: Signal<Draft | undefined> = signal(undefined);

addEventListener("beforeunload", (event) => {
  if (hasChanges()) event.preventDefault();
});

/** Closes the editor, and asks first if it has changes. Returns false if the user keeps them. */
export function discardDraft(): boolean {
  if (hasChanges() && !confirm("Discard your unsaved changes?")) return false;
  draft.value = undefined;
  return true;
}

function hasChanges(): boolean {
  return draft.value?.text !== draft.value?.openedText;
}
