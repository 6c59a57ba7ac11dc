import type { ClusterEvent } from "./cluster-poller.ts";

const PEER_NOT_JOINED = /^peer is not connected .*: node (\S+) is uninitialized: /;

/** The nodes of a new cluster join it one after the other. The warnings about this would look like a failure. */
export function plainEvent(event: ClusterEvent): ClusterEvent {
  const peer = PEER_NOT_JOINED.exec(event.text)?.[1];
  if (peer === undefined) return event;
  return { ...event, severity: "info", text: `waits until ${peer} has joined the cluster` };
}
