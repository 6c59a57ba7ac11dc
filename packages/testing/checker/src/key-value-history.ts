import { explain } from "./explain.ts";
import { checkLinearizable, type SearchBudget } from "./linearizable.ts";
import type { History } from "./model.ts";
import { keyValueModel } from "./models/key-value-model.ts";
import {
  changeMade,
  describeKeyValue,
  type KeyValueInput,
  type KeyValueOutput,
} from "./models/key-value-operation.ts";
import {
  explainRevisionViolation,
  findRevisionViolation,
  type RevisionObservation,
} from "./revision-order.ts";

export type KeyValueHistory = History<KeyValueInput, KeyValueOutput>;

/** The verdict on a history of Holdfast's keys. */
export interface KeyValueVerdict {
  readonly kind: "legal" | "illegal" | "unknown";
  /** One line, or an explanation if the history is illegal. */
  readonly text: string;
}

/**
 * Checks that a history is linearizable. Its keys must not exist when it begins. Checks the
 * revisions first, then each key.
 */
export function checkKeyValueHistory(
  history: KeyValueHistory,
  budget: Partial<SearchBudget> = {},
): KeyValueVerdict {
  const violation = findRevisionViolation(revisionObservations(history));
  if (violation !== undefined)
    return { kind: "illegal", text: explainRevisionViolation(violation) };
  const verdict = checkLinearizable(keyValueModel, history, budget);
  return { kind: verdict.kind, text: explain(verdict) };
}

/** The operations whose response had a revision. */
export function revisionObservations(history: KeyValueHistory): readonly RevisionObservation[] {
  return history.flatMap(({ client, input, output, called, returned }) => {
    if (returned === undefined || output?.revision === undefined) return [];
    const kind = changeMade(input, output) === "changed" ? "change" : "read";
    const text = describeKeyValue(input, output);
    return [{ kind, revision: output.revision, client, called, returned, text } as const];
  });
}
