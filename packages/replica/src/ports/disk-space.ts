/** The free space on this member's disk (decision 9). */
export interface DiskSpace {
  /**
   * Why this member refuses writes, and what the operator can do; `undefined` if there is enough
   * space.
   */
  readonly diskFullReason: string | undefined;
  /** Calls `listener` when the disk becomes nearly full, and when there is enough space again. */
  onChange(listener: () => void): void;
}
