import { chosenKeyspace } from "../address.ts";
import { cluster } from "../cluster-poller.ts";
import { keyspacesOf } from "../cluster-state.ts";
import { gateway, type RequestOptions } from "../requests.ts";
import type { PollOptions, Source } from "../source.ts";
import { useSource } from "../use-source.ts";

export const WITHOUT_LEADER = "the node has no contact with a leader, and shows its own copy";

export interface ReadOptions extends RequestOptions {
  /** For ranges: whether the node responds with the data that it has, without asking the leader. */
  readonly serializable?: boolean;
}

/**
 * Polls data of the keyspace that the page shows. Without a leader, it reads the node's own copy,
 * which is stale.
 */
export function useChosen<Value>(
  ask: (options: ReadOptions) => Promise<Value>,
  inputs: readonly unknown[],
  options?: PollOptions<Value>,
): Source<Value> {
  const keyspace = chosenKeyspace();
  const serializable = lacksLeader(keyspace);
  return useSource((signal) => ask({ keyspace, serializable, signal }), [serializable, ...inputs], {
    whyStale: () => (serializable ? WITHOUT_LEADER : undefined),
    ...options,
  });
}

/** False if that is unknown: an ordinary read then either is current, or fails. */
function lacksLeader(keyspace: string): boolean {
  const state = cluster.value;
  return keyspace === ""
    ? state.nodes.some(({ url, report }) => url === gateway.value && report?.leaderId === 0)
    : keyspacesOf(state).some(({ name, health }) => name === keyspace && health === "unavailable");
}
