import type { Row } from "../report.ts";

/** What `load.mjs` runs in one turn. */
export interface Workload {
  /** One of `workloads.mjs`. */
  readonly call: string;
  /** One of `clients.mjs`. Default: the store's usual client. */
  readonly via?: "etcd" | "gateway" | "command" | "memory";
  /** Default: 1. */
  readonly applications?: number;
  /** The connections of one application, for its workers. */
  readonly clients?: number;
  /** Of all applications together. */
  readonly callers: number;
  readonly keys: number;
  readonly valueBytes?: number;
  readonly isDistant?: true;
  /** Each turn gets keys that nobody has read yet. */
  readonly isFirst?: boolean;
  /** A turn ends after this many calls, instead of after `seconds`. */
  readonly calls?: number;
  readonly seconds?: number;
  /** Default: one new queue for each turn, with 4 workers that run 32 jobs each. */
  readonly jobs?: Partial<
    Record<"queues" | "workers" | "concurrency" | "groups" | "waiting", number>
  > & {
    readonly name?: string;
    readonly writes?: boolean;
  };
}

export interface Case extends Workload {
  readonly name: string;
  readonly title: string;
  /** Further names for `--only`. */
  readonly groups: readonly string[];
  /** Default: calls/s. A call of a case with keys/s handles all of its keys. */
  readonly unit?: "keys/s" | "jobs/s" | "ms";
  /** Whether Holdfast must be as fast as the baseline. */
  readonly hasTarget?: boolean;
  /** Targets for the ratio to other contenders, by their names. */
  readonly targets?: Readonly<Record<string, Row["target"]>>;
  /** The baseline lacks this feature. */
  readonly isNew?: true;
  /** Default: 3. */
  readonly rounds?: number;
  /** Runs each node in a cgroup of this size. Needs root. */
  readonly memoryMiB?: number;
  /** A second cluster of Holdfast runs the case with these changes. */
  readonly twin?: Partial<Workload> & { readonly name: string };
  /** The other stores that run it. */
  readonly peers?: readonly string[];
  /** Holdfast also runs this call with the same callers, to show what the feature adds. */
  readonly plain?: string;
  /** The stores run inside the application, instead of as clusters. */
  readonly isEmbedded?: true;
  /** The rounds share this many calls on new clusters. */
  readonly coldCalls?: number;
  /** 0: no warm-up. */
  readonly warmUpSeconds?: number;
}
