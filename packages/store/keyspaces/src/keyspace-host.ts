import type { Clock, EventLoop, Logger, Random } from "@holdfast/base";
import type { MembershipCodec } from "@holdfast/raft";
import type { ConfiguredNode } from "@holdfast/replica";
import type { NodeStorage } from "@holdfast/storage";

/** The surroundings of a node: those of a real machine, or of the simulator. */
export interface KeyspaceHost {
  readonly clock: Clock;
  /** Returns the time in ms since 1970. It may jump. */
  readonly wallClock: () => number;
  readonly eventLoop: EventLoop;
  readonly random: Random;
  readonly logger: Logger;
  readonly storage: NodeStorage;
  readonly membershipCodec: MembershipCodec;
  readonly self: ConfiguredNode;
  /** The replicas that fit into the memory of a node (decision 79). Default: any number. */
  readonly replicasMax?: number;
  /** All nodes of the cluster file. */
  readonly nodes: readonly ConfiguredNode[];
}
