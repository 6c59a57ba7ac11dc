/** The free space on this member's disk (decision 16). */
export interface DiskSpace {
  /**
   * Why this member has no room for puts, and what the operator can do; `undefined` if there is
   * enough space.
   */
  readonly diskFullReason: string | undefined;
  /** The space that is left for puts, in bytes. Default: infinite. */
  readonly roomBytes?: number;
  /** The free space that a member needs to follow the log and collect garbage. Default: 0. */
  readonly workingBytes?: number;
  /** How many bytes a full disk must free. Default: 0. */
  readonly deficitBytes?: number;
  /** From 0 to 1, which means that there is no room. Default: 0. */
  readonly usedShare?: number;
  /**
   * The replica sets it if it is smaller than the average one of its node. It then gets more room.
   */
  isSmallKeyspace?: boolean;
  /** Calls `listener` when the disk becomes nearly full, and when there is enough space again. */
  onChange(listener: () => void): void;
}

/** From this share of the disk on, a member keeps a shorter log. */
const TIGHT_FROM = 0.9;

export function isDiskTight({ usedShare = 0 }: Pick<DiskSpace, "usedShare">): boolean {
  return usedShare >= TIGHT_FROM;
}
