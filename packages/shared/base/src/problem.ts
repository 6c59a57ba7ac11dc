/**
 * Something that a node reports about itself or its cluster. The `code` and its fields are stable,
 * and are listed in docs/reference/diagnostics.md#problem-codes. A `reason` or `text` is for
 * people, and may change in any release.
 */
export type Problem =
  | { readonly code: "no-leader" | "shared-ca" }
  | {
      readonly code: "awaiting-leader" | "not-serving" | "rebuilding" | "disk-full";
      readonly reason: string;
    }
  | { readonly code: "peer-not-serving"; readonly peer: string; readonly reason: string }
  | { readonly code: "quota"; readonly stateBytes: number; readonly quotaBytes: number }
  | {
      readonly code: "alarm-nospace" | "alarm-corrupt";
      readonly memberId: string;
    }
  | {
      readonly code:
        | "write-throttle"
        | "quota-exhausted"
        | "disks-full"
        | "long-keys"
        | "raised-by-client"
        | "data-diverged";
      readonly members: readonly string[];
    }
  | {
      readonly code: "certificate-expiry";
      readonly port: string;
      readonly ca: string;
      readonly daysLeft: number;
    }
  | {
      readonly code: "certificate-unusable" | "certificate-files-invalid";
      readonly port: string;
      readonly reason: string;
    }
  | { readonly code: "dns-no-record" | "dns-timeout"; readonly host: string }
  | {
      readonly code: "compacted-for-quota" | "compacted-for-disk" | "compacted-for-long-keys";
      readonly keyspace: string;
      readonly revision: number;
    }
  | {
      readonly code: "uncoded";
      readonly text: string;
    };

/** The problems of a node, by what they mean for an operator. */
export interface NodeProblems {
  /** Alarms, and what impairs the node now. */
  readonly problems: readonly Problem[];
  /** Issues that need an operator's attention soon, such as an expiring certificate. */
  readonly warnings: readonly Problem[];
  /** Why the node would not work after a restart, such as invalid certificate files. */
  readonly restartProblems: readonly Problem[];
  /** Why an alarm makes the cluster reject puts; absent if it does not. */
  readonly putsRejection?: Problem | undefined;
  /** The keyspaces on this node whose last compaction was forced by a lack of space. */
  readonly forcedCompactions: readonly Problem[];
  /** Whether an operator has paused healing. */
  readonly isHealingPaused: boolean;
}

/** The codes of {@link NodeProblems.forcedCompactions}. */
export const FORCED_COMPACTION_CODES = [
  "compacted-for-quota",
  "compacted-for-disk",
  "compacted-for-long-keys",
] as const;

/** The problems that have one of these codes. */
export type ProblemOf<Code extends Problem["code"]> = Problem & { readonly code: Code };

/** Returns the problems that have one of the `codes`. */
export function withCode<Code extends Problem["code"]>(
  problems: readonly Problem[] | undefined,
  ...codes: readonly Code[]
): readonly ProblemOf<Code>[] {
  return (problems ?? []).filter((one): one is ProblemOf<Code> => codes.includes(one.code as Code));
}
