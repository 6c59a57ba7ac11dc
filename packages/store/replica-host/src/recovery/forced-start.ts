import { encodeGeneration, KeyspaceFiles, type SystemGroup } from "@holdfast/keyspaces";
import { isReserved, type Membership, quorumValue } from "@holdfast/raft";
import type { NodeDeps } from "../node-deps.ts";
import { reachMembers } from "../other-members.ts";
import { RecoveryError } from "./survivors.ts";

/** How long a forced start waits for each of two rounds of responses from the members, in ms. */
const FORCE_ASK_MS_MAX = 5_000;

/**
 * Checks that `--force-new-cluster` is needed and meant (decision 82).
 *
 * @param membership the last one in the log of this node
 * @throws RecoveryError
 */
export async function checkForcedStart(
  system: SystemGroup,
  host: NodeDeps,
  membership: Membership,
): Promise<void> {
  const { name } = host.self;
  const { storeId } = host.storage.identity();
  const { clusterId } = system.identity();
  const members = membership.profiles.filter((one) => !isReserved(one));
  const { configured, later } = await reachMembers(system, host, FORCE_ASK_MS_MAX, members);
  const running = [...configured, ...later].filter((one) => one.clusterId === clusterId);
  const stores = [storeId, ...running.map((one) => one.storeId)];
  const hasQuorum = (known: Membership | undefined): boolean => {
    const runs = (id: number): number =>
      Number(known?.profiles.some((one) => one.id === id && stores.includes(one.storeId)));
    return known !== undefined && quorumValue(known, runs) === 1;
  };
  const living = running.filter((one) => hasQuorum(one.membership));
  if (living.length > 0) {
    const names = [...new Set(running.map((one) => one.name))].sort().join(", ");
    throw rejection(
      `the cluster of ${name} has a quorum, because ${names} responded. The flag would stop them and discard their writes. Start ${name} without it`,
    );
  }
  const { generation } = system;
  if (generation.successor !== undefined) {
    throw rejection(
      `the cluster was recovered or restored without ${name}. See docs/guides/troubleshoot.md#nodes-that-return`,
    );
  }
  const hasGrown = members.some((one) => one.name !== name && !generation.isLost(one));
  if (hasGrown && (await new KeyspaceFiles(host.storage.files).read("forced"))) {
    throw rejection(
      `${name} was also last started with this flag, and members have been added since. Remove the flag. If they are lost too, start ${name} once without it, then with it`,
    );
  }
}

/** Records whether this start has forced the cluster. A flag that stays must not do so again. */
export async function recordForcedStart(system: SystemGroup, host: NodeDeps): Promise<void> {
  const { current } = system.generation;
  if (current === undefined) return;
  const files = new KeyspaceFiles(host.storage.files);
  if (host.joining.forceNewCluster) await files.write("forced", encodeGeneration(current));
  else if (await files.read("forced")) await files.erase("forced");
}

function rejection(why: string): RecoveryError {
  return new RecoveryError("NOT_RECOVERABLE", `--force-new-cluster made no changes: ${why}`);
}
