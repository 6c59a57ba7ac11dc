import { type Model, REJECTED } from "../model.ts";
import {
  changeMade,
  describeKey,
  describeKeyValue,
  type KeyAction,
  type KeyComparison,
  type KeyValueInput,
  type KeyValueOutput,
  type ObservedKey,
} from "./key-value-operation.ts";

/**
 * One key with the revisions and the version that etcd's API shows.
 *
 * If a response was lost, the revision of its write is unknown and `undefined` until a later
 * response shows it.
 */
export interface KeyState {
  /** `undefined`: the key does not exist. */
  readonly present: Present | undefined;
  /** The highest known revision of a change to this key. Later changes have higher revisions. */
  readonly reached: number;
}

interface Present {
  readonly value: string;
  readonly version: number;
  readonly createRevision: number | undefined;
  readonly modRevision: number | undefined;
}

/**
 * Holdfast's keys, which do not exist at first. Put, get, delete and compare-and-set work as in
 * etcd. The model knows the versions and revisions that responses have shown.
 */
export const keyValueModel: Model<KeyState, KeyValueInput, KeyValueOutput> = {
  partition: ({ key }) => key,
  initial: () => ({ present: undefined, reached: 0 }),
  step(state, input, output) {
    const seen = output?.before === undefined ? state : observe(state, output.before);
    if (seen === undefined) return REJECTED;
    if (input.kind !== "txn") return changed(seen, input, output);
    const { hasSucceeded } = output ?? {};
    return [
      ...(hasSucceeded === false ? REJECTED : afterSuccess(seen, input, output)),
      ...(hasSucceeded === true ? REJECTED : afterFailure(seen, input, output)),
    ];
  },
  isRead: (input, output) => changeMade(input, output) === "none",
  key({ present, reached }) {
    if (present === undefined) return `${reached}`;
    const { value, version, createRevision = "?", modRevision = "?" } = present;
    return `${reached} ${version} ${createRevision} ${modRevision} ${value}`;
  },
  describe: describeKeyValue,
  describeState: ({ present }) => describeKey(present ?? "absent"),
};

/** Adds what a response showed to the state; `undefined` if the response is impossible in it. */
function observe(state: KeyState, observed: ObservedKey | "absent"): KeyState | undefined {
  const { present } = state;
  if (observed === "absent" || present === undefined) {
    return observed === "absent" && present === undefined ? state : undefined;
  }
  const { value, version = present.version, createRevision, modRevision } = observed;
  if (value !== present.value || version !== present.version) return undefined;
  const modified = modRevision === undefined ? state : bind(state, present, { modRevision });
  if (createRevision === undefined || modified?.present === undefined) return modified;
  return bind(modified, modified.present, { createRevision });
}

/** Sets a revision that was unknown. A key of version 1 was created by its last change. */
function bind(
  state: KeyState,
  present: Present,
  known: { readonly createRevision: number } | { readonly modRevision: number },
): KeyState | undefined {
  const isSame = Object.entries(known).every(
    ([name, number]) => present[name as "createRevision" | "modRevision"] === number,
  );
  if (isSame) return state;
  const both = Object.values(known)[0] ?? 0;
  const wanted = present.version === 1 ? { createRevision: both, modRevision: both } : known;
  const next: Present = { ...present, ...wanted };
  if (contradicts(present.createRevision, next.createRevision)) return undefined;
  if (contradicts(present.modRevision, next.modRevision)) return undefined;
  const { createRevision = 0, modRevision = Infinity } = next;
  if (createRevision > modRevision) return undefined;
  if (present.modRevision === undefined && modRevision <= state.reached) return undefined;
  return { present: next, reached: Math.max(state.reached, next.modRevision ?? 0) };
}

function contradicts(known: number | undefined, next: number | undefined): boolean {
  return known !== undefined && known !== next;
}

type Txn = Extract<KeyValueInput, { readonly kind: "txn" }>;

function afterSuccess(
  state: KeyState,
  { compare, then }: Txn,
  output: KeyValueOutput | undefined,
): readonly KeyState[] {
  let held: KeyState | undefined = state;
  for (const comparison of compare) {
    if (held !== undefined) held = assume(held, comparison);
  }
  return held === undefined ? REJECTED : changed(held, then, output);
}

function afterFailure(
  state: KeyState,
  { compare, else: otherwise }: Txn,
  output: KeyValueOutput | undefined,
): readonly KeyState[] {
  const mayFail = compare.some((comparison) => {
    const number = operandOf(state, comparison);
    return number === undefined || number !== comparison.is;
  });
  return mayFail ? changed(state, otherwise, output) : REJECTED;
}

/**
 * The state if the comparison holds, which may reveal a revision; `undefined` if it cannot hold.
 */
function assume(state: KeyState, comparison: KeyComparison): KeyState | undefined {
  const known = operandOf(state, comparison);
  if (known !== undefined) return known === comparison.is ? state : undefined;
  if (state.present === undefined || comparison.target === "value") return undefined;
  const { is } = comparison;
  return comparison.target === "modRevision"
    ? bind(state, state.present, { modRevision: is })
    : bind(state, state.present, { createRevision: is });
}

/**
 * The value or number that a comparison reads; `undefined` if it is unknown or the key has no
 * value.
 */
function operandOf({ present }: KeyState, { target }: KeyComparison): string | number | undefined {
  if (target === "value") return present?.value;
  return present === undefined ? 0 : present[target];
}

/** The state after an action, if its response is possible. */
function changed(
  { present, reached }: KeyState,
  action: KeyAction,
  output: KeyValueOutput | undefined,
): readonly KeyState[] {
  const { revision, hasDeleted } = output ?? {};
  const isDelete = action.kind === "delete";
  if (isDelete && hasDeleted !== undefined && hasDeleted !== (present !== undefined))
    return REJECTED;
  if (action.kind === "get" || (isDelete && present === undefined)) {
    return revision !== undefined && revision < reached ? REJECTED : [{ present, reached }];
  }
  if (revision !== undefined && revision <= reached) return REJECTED;
  const next = { reached: revision ?? reached };
  if (action.kind === "delete") return [{ ...next, present: undefined }];
  const version = (present?.version ?? 0) + 1;
  const createRevision = present === undefined ? revision : present.createRevision;
  const { value } = action;
  return [{ ...next, present: { value, version, createRevision, modRevision: revision } }];
}
