/** An operation on one key. */
export type KeyValueInput = { readonly key: string } & (
  | KeyAction
  | {
      readonly kind: "txn";
      /** If all comparisons hold, the transaction executes `then`, otherwise `else`. */
      readonly compare: readonly KeyComparison[];
      readonly then: KeyAction;
      readonly else: KeyAction;
    }
);

export type KeyAction =
  | { readonly kind: "get" }
  | { readonly kind: "put"; readonly value: string }
  | { readonly kind: "delete" };

/** Compares for equality. A missing key has no value, and its numbers are 0. */
export type KeyComparison =
  | { readonly target: "value"; readonly is: string }
  | { readonly target: "version" | "createRevision" | "modRevision"; readonly is: number };

/** A key in a response. Fields that were not recorded are missing. */
export interface ObservedKey {
  readonly value: string;
  readonly version?: number | undefined;
  readonly createRevision?: number | undefined;
  readonly modRevision?: number | undefined;
}

/** A response. Fields that were not recorded are missing. */
export interface KeyValueOutput {
  /** The revision in the response header. */
  readonly revision?: number | undefined;
  /** The result of a get, or the previous version of a changed key. */
  readonly before?: ObservedKey | "absent" | undefined;
  /** Whether a delete found the key. */
  readonly hasDeleted?: boolean | undefined;
  /** Whether the comparisons of a transaction held. */
  readonly hasSucceeded?: boolean | undefined;
}

/**
 * Whether an operation changed the key, according to its response; `undefined` if the response does
 * not show it.
 */
export function changeMade(
  input: KeyValueInput,
  output: KeyValueOutput | undefined,
): "none" | "changed" | undefined {
  const action = branchTaken(input, output);
  switch (action?.kind) {
    case undefined:
      return undefined;
    case "get":
      return "none";
    case "put":
      return "changed";
    case "delete":
      return hasDeleted(output);
  }
}

export function describeKeyValue(input: KeyValueInput, output: KeyValueOutput | undefined): string {
  return `${describeInput(input)} → ${output === undefined ? "?" : describeOutput(output)}`;
}

export function describeKey(observed: ObservedKey | "absent"): string {
  if (observed === "absent") return "absent";
  const { value, version = "?", createRevision = "?", modRevision = "?" } = observed;
  return `${JSON.stringify(value)} (version ${version}, created ${createRevision}, modified ${modRevision})`;
}

function branchTaken(
  input: KeyValueInput,
  output: KeyValueOutput | undefined,
): KeyAction | undefined {
  if (input.kind !== "txn") return input;
  if (output?.hasSucceeded === undefined) return undefined;
  return output.hasSucceeded ? input.then : input.else;
}

function hasDeleted(output: KeyValueOutput | undefined): "none" | "changed" | undefined {
  if (output?.hasDeleted !== undefined) return output.hasDeleted ? "changed" : "none";
  if (output?.before === undefined) return undefined;
  return output.before === "absent" ? "none" : "changed";
}

function describeInput(input: KeyValueInput): string {
  if (input.kind !== "txn") return describeAction(input, input.key);
  const guards = input.compare.map(({ target, is }) => `${target} = ${JSON.stringify(is)}`);
  return `${input.key}: if ${guards.join(" and ")} then ${describeAction(input.then, "it")} else ${describeAction(input.else, "it")}`;
}

function describeAction(action: KeyAction, key: string): string {
  return action.kind === "put"
    ? `put ${key} ${JSON.stringify(action.value)}`
    : `${action.kind} ${key}`;
}

function describeOutput(output: KeyValueOutput): string {
  const { hasSucceeded, hasDeleted, before, revision } = output;
  const parts = [
    ...(hasSucceeded === undefined ? [] : [hasSucceeded ? "then" : "else"]),
    ...(hasDeleted === undefined ? [] : [hasDeleted ? "deleted" : "nothing deleted"]),
    ...(before === undefined ? [] : [`found ${describeKey(before)}`]),
    ...(revision === undefined ? [] : [`at revision ${revision}`]),
  ];
  return parts.length === 0 ? "done" : parts.join(", ");
}
