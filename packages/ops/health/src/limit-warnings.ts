import type { NodeUp } from "@holdfast/client";

/** A limit of which a node reports 80 % or more. */
export interface LimitWarning {
  readonly limit: string;
  readonly keyspace: string;
  /** Such as `keyspace shop uses 85% of its leases`. */
  readonly text: string;
  /** What the keyspace rejects because of it, such as `keyspace shop is rejecting new leases`. */
  readonly rejection: string | undefined;
  /** What an operator can do. */
  readonly next: string;
}

const MORE_MEMORY = "or give all members more memory: docs/reference/limits.md#memory";
/** For each limit: what is used, what is rejected in the end, and the remedy. */
const LIMITS: Readonly<Record<string, readonly [string, string | undefined, string]>> = {
  quota: ["its quota", undefined, "delete keys, or raise the quota"],
  disk: ["the disk", undefined, "delete keys, or free disk space"],
  "long-keys": ["its memory for long keys", undefined, `delete very long keys, ${MORE_MEMORY}`],
  leases: ["its leases", "new leases", `revoke leases, ${MORE_MEMORY}`],
  "lease-keys": ["the per-lease key limit", undefined, `use several leases, ${MORE_MEMORY}`],
  sessions: ["its sessions", "new SDK clients", `close each client after use, ${MORE_MEMORY}`],
  queues: [
    "its queues and workers",
    "new queues and workers",
    `use groups instead of many queues, close workers, ${MORE_MEMORY}`,
  ],
  watches: ["its watches", "new watches on a node", `cancel watches, ${MORE_MEMORY}`],
};
/** A node whose clock differs from the majority by this much is named, in seconds. */
const CLOCK_SECONDS_MAX = 10;

/** Leaves out the disk for all keyspaces but the one that has the least room on it. */
export function limitWarnings({ description }: NodeUp): readonly LimitWarning[] {
  const all = (description?.limits ?? []).toSorted((a, b) => b.share - a.share);
  const disk = all.find(({ limit }) => limit === "disk");
  return all
    .filter((one) => one.limit !== "disk" || one === disk)
    .map(({ keyspace, limit, share, user }) => {
      const [used, rejected, next] = LIMITS[limit] ?? [
        limit,
        undefined,
        "docs/reference/limits.md",
      ];
      const percent = `${Math.floor(100 * share)}%`;
      const who = `keyspace ${keyspace}`;
      if (limit === "user-leases") {
        const name = user ? `user ${JSON.stringify(user)}` : "one user";
        return {
          limit,
          keyspace,
          text: `${name} holds ${percent} of its lease share in ${who}`,
          rejection: share >= 1 ? `${who} is rejecting new leases from ${name}` : undefined,
          next: `check that user's applications for a lease leak, ${MORE_MEMORY}`,
        };
      }
      return {
        limit,
        keyspace,
        text:
          limit === "disk"
            ? `the disk is ${percent} full`
            : `${who} is using ${percent} of ${used}`,
        rejection:
          share >= 1 && rejected !== undefined ? `${who} is rejecting ${rejected}` : undefined,
        next,
      };
    });
}

/**
 * Such as `30.0 days ahead of the majority`; `undefined` if the clock of the node is about right.
 */
export function clockProblem({ description }: NodeUp): string | undefined {
  const offset = description?.clockOffsetSeconds ?? 0;
  const seconds = Math.abs(offset);
  if (seconds < CLOCK_SECONDS_MAX) return undefined;
  const time =
    seconds < 86_400 ? `${Math.round(seconds)} s` : `${(seconds / 86_400).toFixed(1)} days`;
  return `${time} ${offset > 0 ? "ahead of" : "behind"} the majority`;
}
