import { useEffect, useState } from "preact/hooks";
import { bytesOf } from "./bytes.ts";
import { draft } from "./draft.ts";
import { type KeyWrite, writeKey } from "./key-requests.ts";
import { holds, isSameState, type KeyState } from "./key-state.ts";

export interface KeyWriter {
  readonly isBusy: boolean;
  /** What the user must know about the writes that are not confirmed. */
  readonly problems: readonly string[];
  write(write: KeyWrite): Promise<void>;
  dismissRejection(): void;
}

/**
 * Saves or deletes a key. A write with an unknown outcome counts as done once `current` shows it.
 *
 * @param refresh Reads the key again.
 */
export function useKeyWriter(current: KeyState | undefined, refresh: () => void): KeyWriter {
  const [isBusy, setBusy] = useState(false);
  const [rejection, setRejection] = useState("");
  // A later rejection does not settle this one, which may still take effect.
  const [unknown, setUnknown] = useState<{ readonly write: KeyWrite; readonly text: string }>();
  const finish = (write: KeyWrite): void => {
    setUnknown(undefined);
    setRejection("");
    if (isWholeDraft(write)) draft.value = undefined;
  };
  useEffect(() => {
    if (unknown === undefined || current === undefined) return;
    const { seen, value } = unknown.write;
    if (!isSameState(current, seen) && holds(current, value)) finish(unknown.write);
  }, [unknown, current]);
  const write = async (given: KeyWrite): Promise<void> => {
    if (isBusy) return;
    setBusy(true);
    setRejection("");
    const outcome = await writeKey(given);
    const done = given.value === undefined ? "deleted" : "saved";
    if (outcome.kind === "done") finish(given);
    else if (outcome.kind === "rejected") {
      const subject = unknown === undefined ? `Not ${done}` : "The last attempt failed";
      setRejection(`${subject}: ${outcome.reason}.`);
    } else {
      const text = `It is unknown whether the key was ${done}: ${outcome.reason}. It is safe to try again.`;
      setUnknown({ write: given, text });
    }
    setBusy(false);
    refresh();
  };
  const problems = [unknown?.text ?? "", rejection].filter((text) => text !== "");
  return { isBusy, problems, write, dismissRejection: () => setRejection("") };
}

/** False if the user has typed on, or has opened another editor. */
function isWholeDraft({ keyspace, key, value }: KeyWrite): boolean {
  const now = draft.value;
  return now?.keyspace === keyspace && now.key === key && holds({ value }, bytesOf(now.text));
}
