import { fromBase64 } from "./bytes.ts";

/** A key-value pair as the JSON gateway returns it. */
export interface GatewayPair {
  readonly key: string;
  readonly value?: string;
  readonly create_revision?: string;
  readonly mod_revision: string;
  readonly lease?: string;
}

export const NO_LEASE = "0";

/** A key after one of its changes. */
export interface KeyVersion {
  readonly revision: number;
  /** `undefined` if the key does not exist. */
  readonly value: Uint8Array | undefined;
  /** The id of its lease as a decimal number. */
  readonly lease: string;
}

/** A key as a read has found it. Its revision is 0 if it does not exist. */
export interface KeyState extends KeyVersion {
  /** The cluster ID of the keyspace. A recreated keyspace has another, but reuses revisions. */
  readonly store: string;
}

export function versionOf(pair: GatewayPair | undefined): KeyVersion {
  return {
    revision: Number(pair?.mod_revision ?? 0),
    value: pair && fromBase64(pair.value),
    lease: pair?.lease ?? NO_LEASE,
  };
}

export function isSameState(one: KeyState, other: KeyState): boolean {
  return one.store === other.store && one.revision === other.revision;
}

/** Whether a key has this value, or does not exist if `wanted` is `undefined`. */
export function holds(
  { value }: Pick<KeyVersion, "value">,
  wanted: Uint8Array | undefined,
): boolean {
  if (value === undefined || wanted === undefined) return value === wanted;
  return value.length === wanted.length && value.every((byte, at) => byte === wanted[at]);
}
