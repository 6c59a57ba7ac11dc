import type { FrequentClient } from "@holdfast/client";
import { clientId, describePorts, topClients } from "@holdfast/health";
import { cluster } from "./cluster-poller.ts";
import { distinctNodes, isWorking } from "./cluster-state.ts";
import { number } from "./format.ts";
import { RequestFailure } from "./request-failure.ts";
import { get } from "./requests.ts";
import { SourceNote } from "./source-note.tsx";
import { useSource } from "./use-source.ts";

/** The table leaves out a node that takes longer, in ms. */
const TIMEOUT_MS = 2_000;

async function readClients(signal: AbortSignal) {
  const nodes = distinctNodes(cluster.value).filter((node) => node.isUp || isWorking(node));
  const responses = await Promise.all(
    nodes.map(({ url }) =>
      get<{ readonly clients: readonly FrequentClient[] }>("/console/clients", {
        node: url,
        timeoutMs: TIMEOUT_MS,
        signal,
      }).catch(() => undefined),
    ),
  );
  const lists = responses.filter((found) => found !== undefined).map(({ clients }) => clients);
  if (lists.length === 0) throw new RequestFailure("no node has listed its clients");
  return {
    clients: topClients(lists),
    listed: new Set(lists.flat().map(clientId)).size,
    missing: nodes.filter((_, at) => responses[at] === undefined).map(({ name }) => name),
  };
}

/** The busiest clients of the keyspace `default`. Only the role `root` may see them. */
export function TopClients() {
  const source = useSource(readClients, []);
  const { clients = [], listed = 0, missing = [] } = source.value ?? {};
  if (clients.length === 0 && missing.length === 0 && source.state !== "failed") return null;
  return (
    <section aria-labelledby="top-clients">
      <h2 id="top-clients">Top clients of the last 10 seconds</h2>
      <SourceNote source={source} />
      {missing.length > 0 && <p class="muted">The clients of {missing.join(", ")} are unknown.</p>}
      {clients.length > 0 && <ClientTable clients={clients} />}
      {listed > clients.length && (
        <p class="list-total muted">
          {clients.length} of at least {listed} clients
        </p>
      )}
    </section>
  );
}

function ClientTable({ clients }: { readonly clients: readonly FrequentClient[] }) {
  return (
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
