import { byteCount, countOf } from "@holdfast/base";
import { linkTo } from "../address.ts";
import { cluster } from "../cluster-poller.ts";
import {
  bestReport,
  clusterSource,
  distinctNodes,
  isRootIn,
  isWorking,
  keyspacesOf,
  type SeenNode,
} from "../cluster-state.ts";
import { EventList } from "../event-list.tsx";
import { number } from "../format.ts";
import { CONDITIONS, conditionOf, keyspacesSummary, moveOf } from "../keyspace-state.ts";
import type { ReportedKeyspace } from "../node-report.ts";
import { SourceNote } from "../source-note.tsx";
import { StateIcon } from "../state-icon.tsx";

const EVENTS_SHOWN = 15;

/** Shows which node holds which replica, and what moves. */
export function Keyspaces() {
  const state = cluster.value;
  const hasSizes = isRootIn(state);
  const report = bestReport(state);
  const keyspaces = keyspacesOf(state);
  if (report === undefined) return <SourceNote source={clusterSource(state)} />;
  if (keyspaces.length === 0) return <p class="waiting">This cluster has no named keyspaces.</p>;
  const summary = keyspacesSummary(keyspaces);
  const nodes = distinctNodes(state).toSorted((a, b) => zoneOf(a).localeCompare(zoneOf(b)));
  // A node that has left the cluster stays in its keyspaces until they have replaced it.
  const holders = keyspaces.flatMap(({ members }) => members.map(({ node }) => node));
  const names = [...new Set([...nodes.map(({ name }) => name), ...holders])];
  return (
    <>
      <section class="summary" aria-live="polite">
        <StateIcon state={summary.state} />
        <h1>{summary.sentence}</h1>
      </section>
      <div class="card table">
        <table class="placement">
          <thead>
            <tr>
              <th>Keyspace</th>
              <th>Health</th>
              {names.map((name, at) => (
                <NodeHead
                  key={name}
                  name={name}
                  node={nodes[at]}
                  isDrained={report.drainedNodes?.includes(name) === true}
                />
              ))}
              <th class="number">Revision</th>
              {hasSizes && <th class="number">Data</th>}
            </tr>
          </thead>
          <tbody>
            {keyspaces.map((keyspace) => (
              <KeyspaceRow
                key={keyspace.name}
                keyspace={keyspace}
                nodes={names}
                hasSize={hasSizes}
              />
            ))}
          </tbody>
          <tfoot>
            <tr>
              <td colSpan={2} />
              {names.map((name) => (
                <td key={name} class="replica">
                  <small>
                    {countOf(holders.filter((node) => node === name).length, "replica")}
                  </small>
                  <small>leads {keyspaces.filter(({ leader }) => leader === name).length}</small>
                </td>
              ))}
              <td colSpan={hasSizes ? 2 : 1} />
            </tr>
          </tfoot>
        </table>
      </div>
      <EventList title="What happened" step={EVENTS_SHOWN} kinds={/^keyspace$/} />
    </>
  );
}

function zoneOf(node: SeenNode | undefined): string {
  return node?.member?.zone ?? "";
}

function NodeHead({
  name,
  node,
  isDrained,
}: {
  readonly name: string;
  readonly node: SeenNode | undefined;
  readonly isDrained: boolean;
}) {
  return (
    <th class="replica">
      <b>{name}</b>
      {node === undefined && <span class="bad"> removed</span>}
      {node !== undefined && !isWorking(node) && <span class="bad"> failed</span>}
      {isDrained && <span class="warning"> drained</span>}
      {zoneOf(node) !== "" && <small>zone {zoneOf(node)}</small>}
    </th>
  );
}

function KeyspaceRow({
  keyspace,
  nodes,
  hasSize,
}: {
  readonly keyspace: ReportedKeyspace;
  readonly nodes: readonly string[];
  readonly hasSize: boolean;
}) {
  const { name, members, alarms, revision, stateBytes } = keyspace;
  const condition = conditionOf(keyspace);
  const { from, to } = moveOf(keyspace);
  const isMoving = from.length + to.length > 0;
  return (
    <tr class={isMoving ? "moving" : ""}>
      <th scope="row">
        <a href={linkTo("data", { keyspace: name })}>{name}</a>
      </th>
      <td class={`health ${CONDITIONS[condition].state}`}>
        {condition} {alarms.join(", ")}{" "}
        {isMoving && <small>{`${from.join(", ")} → ${to.join(", ")}`}</small>}
      </td>
      {nodes.map((node) => {
        const member = members.find((each) => each.node === node);
        const role = member?.role ?? (to.includes(node) ? "joining" : undefined);
        return (
          <td key={node} class="replica">
            {role !== undefined && (
              <span
                class={`role ${role} ${from.includes(node) ? "leaving" : ""}`}
                title={member?.problem}
              >
                {role}
              </span>
            )}
          </td>
        );
      })}
      <td class="number">{number(revision)}</td>
      {hasSize && <td class="number">{stateBytes === undefined ? "–" : byteCount(stateBytes)}</td>}
    </tr>
  );
}
