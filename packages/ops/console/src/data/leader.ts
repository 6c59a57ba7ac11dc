import { cluster } from "../cluster-poller.ts";
import { bestReport, keyspacesOf } from "../cluster-state.ts";
import { chosenKeyspace } from "../requests.ts";

/** Follows a count of keys that was read without a leader. */
export const AS_LAST_SEEN = ", as last seen by this node before it lost contact with the leader";

/** Whether the keyspace that the page shows has a leader. */
export function chosenHasLeader(): boolean {
  const state = cluster.value;
  const keyspace = chosenKeyspace();
  return keyspace === ""
    ? (bestReport(state)?.leaderId ?? 0) !== 0
    : keyspacesOf(state).find(({ name }) => name === keyspace)?.health !== "unavailable";
}
