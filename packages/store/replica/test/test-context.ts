import { type MemberId, SeededRandom, silentLogger } from "@holdfast/base";
import { resolveRaftOptions } from "@holdfast/raft";
import type { MemberContext } from "../src/member-context.ts";
import { type ReplicaOptions, resolveReplicaOptions } from "../src/replica-options.ts";
import { ManualTime } from "./manual-time.ts";

/** Returns the context of member 1 with the default options, except for what a test gives. */
export function testContext(
  given: Partial<Omit<MemberContext, "options">> & { readonly options?: Partial<ReplicaOptions> },
): MemberContext {
  const time = new ManualTime();
  const options = { ...resolveReplicaOptions({ raft: resolveRaftOptions() }), ...given.options };
  return {
    self: 1 as MemberId,
    clock: time,
    wallClock: () => (given.clock ?? time).now(),
    eventLoop: time,
    random: new SeededRandom(1),
    logger: silentLogger,
    electionTimeoutMs: options.raft.electionTimeoutMs,
    fail: (failure) => {
      throw failure;
    },
    ...given,
    options,
  };
}
