import type { ByteString } from "@holdfast/base";
import type { KeySet } from "../auth/access.ts";

/**
 * Maximum number of checks that are remembered for one lease. Each user who writes with it has one.
 */
const LEASE_CHECKS_MAX = 8;

interface LeaseCheck {
  /** The keys that a user may write. */
  readonly writes: KeySet;
  /** A key of the lease that the user may not write; `undefined` if there is none. */
  readonly foreignKey: ByteString | undefined;
}

/**
 * Remembers which users may write all keys of a lease. Otherwise each put with the lease would read
 * all of its keys, which can be a million, while it is applied. A forgotten check is repeated with
 * the same result, so what users may do depends only on the replicated state.
 */
export class LeaseChecks {
  readonly #checks = new Map<bigint, readonly LeaseCheck[]>();

  find(lease: bigint, writes: KeySet): LeaseCheck | undefined {
    return this.#checks.get(lease)?.find((check) => check.writes === writes);
  }

  add(lease: bigint, check: LeaseCheck): void {
    const others = this.#checks.get(lease) ?? [];
    this.#checks.set(lease, [check, ...others.slice(0, LEASE_CHECKS_MAX - 1)]);
  }

  /** Forgets the checks that would have another result with this key. */
  attached(lease: bigint, key: ByteString): void {
    this.#keep(
      lease,
      ({ writes, foreignKey }) =>
        foreignKey !== undefined || writes.covers({ from: key, to: `${key}\0` }),
    );
  }

  /** Forgets the checks that may have another result without this key. */
  detached(lease: bigint, key: ByteString): void {
    this.#keep(lease, ({ foreignKey }) => foreignKey !== key);
  }

  ended(lease: bigint): void {
    this.#checks.delete(lease);
  }

  clear(): void {
    this.#checks.clear();
  }

  #keep(lease: bigint, isValid: (check: LeaseCheck) => boolean): void {
    const checks = this.#checks.get(lease);
    if (checks !== undefined && !checks.every(isValid)) {
      this.#checks.set(lease, checks.filter(isValid));
    }
  }
}
