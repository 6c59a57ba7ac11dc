import { alternatives } from "@holdfast/base";
import { cluster } from "../cluster-poller.ts";
import {
  bestReport,
  type ClusterState,
  clusterSource,
  clusterTolerance,
  distinctNodes,
  leaderOf,
  roleOf,
  type SeenNode,
  transfersTo,
} from "../cluster-state.ts";
import { EventList } from "../event-list.tsx";
import { duration, number } from "../format.ts";
import { SourceNote } from "../source-note.tsx";
import { TransferBar } from "../transfer-bar.tsx";

/** The kinds of events that change who takes part. */
const SHOWN_KINDS =
  /^(election|leader|start|stop|crash|failure|member|healing|connection|rebuild)$/;
const EVENTS_SHOWN = 30;

export function Topology() {
  const state = cluster.value;
  const source = clusterSource(state);
  if (source.value === undefined) return <SourceNote source={source} />;
  const nodes = distinctNodes(state);
  const zoneOf = ({ member }: SeenNode): string => member?.zone ?? "";
  const zones = [...new Set(nodes.map(zoneOf))].sort();
  return (
    <>
      <Heading state={state} />
      <SourceNote source={source} />
      <div class="zones">
        {zones.map((zone) => (
          <section key={zone} class="zone">
            {(zone !== "" || zones.length > 1) && (
              <h2>{zone === "" ? "no zone" : `zone ${zone}`}</h2>
            )}
            {nodes
              .filter((node) => zoneOf(node) === zone)
              .map((node) => (
                <NodeCard key={node.name} node={node} state={state} />
              ))}
          </section>
        ))}
      </div>
      <EventList title="What happened" step={EVENTS_SHOWN} kinds={SHOWN_KINDS} />
    </>
  );
}

function Heading({ state }: { readonly state: ClusterState }) {
  const report = bestReport(state);
  if (report === undefined) return <h1>The leader is unknown</h1>;
  const leader = leaderOf(state);
  const { zones } = clusterTolerance(state);
  const details = [`Term ${report.term}`, `${number(report.committed)} committed entries`];
  if (zones.length > 0) details.push(`tolerates the loss of one zone: ${alternatives(zones)}`);
  return (
    <div>
      <h1>{leader === undefined ? "No leader" : `${leader.name} leads`}</h1>
      <p class="muted">{details.join(" · ")}</p>
    </div>
  );
}

function NodeCard({ node, state }: { readonly node: SeenNode; readonly state: ClusterState }) {
  const { name, member, isUp, report, behind } = node;
  const role = roleOf(node, state);
  const style = role.replaceAll(" ", "-");
  const applied = report?.applied ?? 0;
  return (
    <article class={`card node ${style}`}>
      <header>
        <h3>{name}</h3>
        <span class={`role ${style}`}>{role}</span>
      </header>
      <small>{member?.clientAddress}</small>
      {isUp && behind !== undefined && (
        <progress value={applied / Math.max(1, applied + behind)} aria-label="Replication" />
      )}
      <p class="muted">{noteOn(node)}</p>
      {transfersTo(node, state).map((transfer) => (
        <TransferBar key={transfer.keyspace} transfer={transfer} />
      ))}
    </article>
  );
}

function noteOn({ isUp, behind, responseMs }: SeenNode): string {
  if (!isUp) return "no report";
  const response = `responds in ${duration(responseMs)}`;
  if (behind === undefined) return response;
  const entries = behind === 1 ? "1 entry" : `${number(behind)} entries`;
  return `${behind === 0 ? "up to date" : `${entries} behind`} · ${response}`;
}
