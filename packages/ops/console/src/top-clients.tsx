import type { FrequentClient } from "@holdfast/client";
import { clientId, describePorts, topClients } from "@holdfast/health";
import { useRef } from "preact/hooks";
import { cluster } from "./cluster-poller.ts";
import { distinctNodes } from "./cluster-state.ts";
import { usePolled } from "./data/use-polled.ts";
import { number } from "./format.ts";
import { get, type RequestFailure } from "./requests.ts";

/** The table leaves out a node that takes longer, in ms. */
const TIMEOUT_MS = 2_000;
const FORBIDDEN = 403;

/** The busiest clients of the keyspace `default`. Only the role `root` may see them. */
export function TopClients() {
  // Each rejection costs the node a round trip to the leader, so it is not asked again.
  const forbidden = useRef(new Set<string>()).current;
  const ask = (node: string): Promise<readonly FrequentClient[]> =>
    get<{ clients: FrequentClient[] }>("/console/clients", { node, timeoutMs: TIMEOUT_MS }).then(
      ({ clients }) => clients,
      ({ code }: RequestFailure) => {
        if (code === FORBIDDEN) forbidden.add(node);
        return [];
      },
    );
  const { answer: clients = [] } = usePolled(async () => {
    const nodes = distinctNodes(cluster.value).filter(
      ({ isUp, url }) => isUp && !forbidden.has(url),
    );
    return topClients(await Promise.all(nodes.map(({ url }) => ask(url))));
  }, []);
  if (clients.length === 0) return null;
  return (
    <section aria-labelledby="top-clients">
      <h2 id="top-clients">Top clients of the last 10 seconds</h2>
      <div class="card table">
        <table class="rows">
          <thead>
            <tr>
              <th>Client</th>
              <th>User</th>
              <th>Host</th>
              <th class="number">Reads/s</th>
              <th class="number">Writes/s</th>
              <th>Busiest ports</th>
            </tr>
          </thead>
          <tbody>
            {clients.map((client) => (
              <ClientRow key={clientId(client)} client={client} />
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}

function ClientRow({ client }: { readonly client: FrequentClient }) {
  return (
    <tr>
      <th scope="row">{client.name || <small>unnamed</small>}</th>
      <td data-label="User">{client.user || "–"}</td>
      <td data-label="Host">{client.host}</td>
      <td class="number" data-label="Reads/s">
        {number(client.readsPerSecond)}
      </td>
      <td class="number" data-label="Writes/s">
        {number(client.writesPerSecond)}
      </td>
      <td data-label="Busiest ports">{describePorts(client) || "–"}</td>
    </tr>
  );
}
