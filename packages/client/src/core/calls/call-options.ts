import type { Priority } from "@holdfast/protocol/runtime";
import { BOOLEAN, COUNT, type Fields, oneOf, SIGNAL } from "../base/fields.ts";
import { TIMEOUT } from "./call.ts";
import {
  ADD_SETTINGS_FIELDS,
  type AddSettings,
  APPEND_SETTINGS_FIELDS,
  type AppendSettings,
  PUT_SETTINGS_FIELDS,
  type PutSettings,
  type RangeSelection,
  SELECTION_FIELDS,
} from "./operations.ts";

/** Options that every call accepts. */
export interface CallOptions {
  /** Cancels the call. A write may still take effect: see the error's `outcome`. */
  readonly signal?: AbortSignal | undefined;
  /**
   * The overall timeout, including retries on other nodes, in ms. A call with an explicit
   * timeout retries until then. A call without one, unless it is a serializable read, fails with
   * `NO_QUORUM` as soon as a node reports no quorum, and no other node is available.
   *
   * @default `callTimeoutMs` of the client
   */
  readonly timeoutMs?: number | undefined;
  /**
   * The call's priority. An overloaded node serves `critical` calls first, and rejects
   * `background` ones first. The calls in one event-loop iteration may share a message, which has
   * the highest of their priorities.
   *
   * @default `priority` of the client
   */
  readonly priority?: Priority | undefined;
}

export interface ReadOptions extends CallOptions {
  /**
   * Reads the applied state of one node, which may be stale, without a quorum check.
   *
   * @default false: linearizable
   */
  readonly serializable?: boolean | undefined;
}

export interface GetOptions extends ReadOptions {
  /** Reads the key as it was at this revision. Default: the latest. */
  readonly revision?: number | undefined;
}

export interface RangeOptions extends ReadOptions, RangeSelection {}
export type PutOptions = CallOptions &
  PutSettings & {
    /**
     * Writes only if the key is missing. With `previous`, the response has the existing entry.
     * Requires read permission on the key; incompatible with `keepLease`.
     *
     * @default false
     */
    readonly ifAbsent?: boolean | undefined;
  };
export type PutIfAbsentOptions = PutOptions & { readonly ifAbsent: true };
export interface AddOptions extends CallOptions, AddSettings {}
export type AppendOptions = CallOptions & AppendSettings;
export interface DeleteOptions extends CallOptions {
  /** Returns the deleted entries. */
  readonly previous?: boolean | undefined;
  /**
   * With `false`, deletes any number of keys in batches, each with its own revision and timeout.
   * Other clients see a partial deletion, and keys they create meanwhile may survive. After a
   * failure, retry the call. Requires read permission on the keys; incompatible with `previous`.
   *
   * @default true
   */
  readonly atomic?: boolean | undefined;
}

export interface ListSettings {
  /**
   * Starts from the highest key.
   *
   * @default false
   */
  readonly reverse?: boolean | undefined;
  /** Maximum number of entries; 0 or absent: no limit. */
  readonly limit?: number | undefined;
}

/** The timeout applies to each page. */
export interface ListOptions
  extends CallOptions,
    ListSettings,
    Pick<RangeSelection, "revision" | "keysOnly"> {}

export const CALL_FIELDS: Fields<CallOptions> = {
  signal: SIGNAL,
  timeoutMs: TIMEOUT,
  priority: oneOf("critical", "normal", "background"),
};
export const READ_FIELDS: Fields<ReadOptions> = { serializable: BOOLEAN, ...CALL_FIELDS };
export const GET_FIELDS: Fields<GetOptions> = { revision: COUNT, ...READ_FIELDS };
export const RANGE_FIELDS: Fields<RangeOptions> = { ...SELECTION_FIELDS, ...READ_FIELDS };
export const PUT_FIELDS: Fields<PutOptions> = {
  ...PUT_SETTINGS_FIELDS,
  ifAbsent: BOOLEAN,
  ...CALL_FIELDS,
};
export const DELETE_FIELDS: Fields<DeleteOptions> = {
  previous: BOOLEAN,
  atomic: BOOLEAN,
  ...CALL_FIELDS,
};
export const ADD_FIELDS: Fields<AddOptions> = { ...ADD_SETTINGS_FIELDS, ...CALL_FIELDS };
export const APPEND_FIELDS: Fields<AppendOptions> = { ...APPEND_SETTINGS_FIELDS, ...CALL_FIELDS };
export const LIST_SETTINGS_FIELDS: Fields<ListSettings> = { reverse: BOOLEAN, limit: COUNT };
export const LIST_FIELDS: Fields<ListOptions> = {
  ...LIST_SETTINGS_FIELDS,
  revision: COUNT,
  keysOnly: BOOLEAN,
  ...CALL_FIELDS,
};
