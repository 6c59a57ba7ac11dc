import type { NodeLinks, SystemGroup } from "@holdfast/keyspaces";
import type { PeerEvents } from "@holdfast/transport/interface";
import type { GenerationMonitor } from "./generation-monitor.ts";
import type { NamedKeyspaces } from "./named-keyspaces.ts";
import type { OutlierDetector } from "./outliers/outlier-detector.ts";

interface Receivers {
  readonly system: SystemGroup;
  readonly links: NodeLinks;
  readonly named: NamedKeyspaces;
  readonly generations: GenerationMonitor;
  readonly outliers: OutlierDetector;
}

/**
 * Passes what arrives from other nodes to `default`, to a named keyspace, or to the node itself.
 */
export function peerEvents({ system, links, named, generations, outliers }: Receivers): PeerEvents {
  const { requests } = links;
  const isForNode = requests.handles.bind(requests);
  return {
    received: (messages) => {
      outliers.frameReceived();
      // A request must have one receiver, because the other one would reject it.
      system.events.received(
        messages.some(isForNode) ? messages.filter((one) => !isForNode(one)) : messages,
      );
      for (const message of messages) {
        if (message.kind === "keyspace") named.get(message.keyspace)?.network.received(message);
        else if (message.kind !== "request" || isForNode(message)) requests.received(message);
      }
    },
    connected: (peer, node, address) => {
      system.events.connected(peer, node, address);
      links.connected(peer, node);
    },
    disconnected: (peer) => {
      system.events.disconnected(peer);
      links.disconnected(peer);
      outliers.connectionChanged();
    },
    gone: (peer) => {
      system.events.gone(peer);
      outliers.peerExited(peer);
      for (const { network } of named.all) network.nodeGone(peer);
    },
    identityRequested: async (caller) =>
      system.identityRequested(caller, await generations.calledBy(caller)),
    snapshotRequested: async ({ keyspace, ...request }) => {
      if (keyspace === undefined) return system.events.snapshotRequested(request);
      const open = named.get(keyspace.id);
      if (open === undefined)
        return { kind: "gone", reason: "this node hosts no replica of the keyspace" };
      return open.replica.events.snapshotRequested({ ...request, from: keyspace.member });
    },
  };
}
