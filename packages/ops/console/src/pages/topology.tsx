import { alternatives } from "@holdfast/base";
import type { SnapshotTransferReport } from "@holdfast/client";
import type { ClusterEvent } from "@holdfast/health";
import { useState } from "preact/hooks";
import { cluster, events } from "../cluster-poller.ts";
import {
  bestReport,
  type ClusterState,
  clusterTolerance,
  distinctNodes,
  leaderOf,
  roleOf,
  transfersTo,
} from "../cluster-state.ts";
import { EventRows } from "../event-rows.tsx";
import { duration, number, timeOfDay } from "../format.ts";
import { clusterAt } from "../topology/past-cluster.ts";
import { Timeline } from "../topology/timeline.tsx";
import { TransferBar } from "../transfer-bar.tsx";

/** The kinds of events that change who takes part. */
const SHOWN_KINDS =
  /^(election|leader|start|stop|crash|failure|member|healing|connection|rebuild)$/;
const EVENTS_SHOWN = 30;

/** The cluster as it is, or as it was. */
interface Shown {
  readonly title: string;
  readonly details: readonly string[];
  readonly nodes: readonly ShownNode[];
}

interface ShownNode {
  readonly name: string;
  readonly role: string;
  /** How much of the data the node has, from 0 to 1; `undefined` if that is unknown. */
  readonly progress: number | undefined;
  readonly note: string;
  /** The snapshots that it is receiving. The past has none. */
  readonly transfers?: readonly SnapshotTransferReport[];
}

export function Topology() {
  const state = cluster.value;
  const happened = events.value;
  const [second, choose] = useState<number>();
  const { title, details, nodes } =
    second === undefined ? present(state) : past(second, state, happened);
  const placed = nodes.map((node) => {
    const member = state.nodes.find(({ name }) => name === node.name)?.member;
    return { ...node, zone: member?.zone ?? "", address: member?.clientAddress ?? "" };
  });
  const zones = [...new Set(placed.map(({ zone }) => zone))].sort();
  return (
    <>
      <div>
        <h1>{title}</h1>
        <p class="muted">{details.join(" · ")}</p>
      </div>
      <div class="zones">
        {zones.map((zone) => (
          <section key={zone} class="zone">
            {(zone !== "" || zones.length > 1) && (
              <h2>{zone === "" ? "no zone" : `zone ${zone}`}</h2>
            )}
            {placed
              .filter((node) => node.zone === zone)
              .map((node) => (
                <NodeCard key={node.name} node={node} />
              ))}
          </section>
        ))}
      </div>
      <Timeline nodes={state.nodes} happened={happened} second={second} choose={choose} />
      <EventList happened={happened} second={second} />
    </>
  );
}

function present(state: ClusterState): Shown {
  const leader = leaderOf(state);
  const { term = 0, committed = 0 } = bestReport(state) ?? {};
  const { zones } = clusterTolerance(state);
  const nodes = distinctNodes(state).map((node): ShownNode => {
    const transfers = transfersTo(node, state);
    const role = roleOf(node, leader);
    if (!node.isUp || node.report === undefined) {
      return { name: node.name, role, progress: undefined, note: "no response", transfers };
    }
    const { applied } = node.report;
    const behind = Math.max(0, committed - applied);
    const entries = behind === 1 ? "1 entry" : `${number(behind)} entries`;
    const data = behind === 0 ? "up to date" : `${entries} behind`;
    return {
      name: node.name,
      role,
      progress: applied / Math.max(1, committed),
      note: `${data} · responds in ${duration(node.responseMs)}`,
      transfers,
    };
  });
  const details = [`Term ${term}`, `${number(committed)} committed entries`];
  if (zones.length > 0) details.push(`tolerates the loss of one zone: ${alternatives(zones)}`);
  return { title: leader === undefined ? "No leader" : `${leader.name} leads`, details, nodes };
}

function past(second: number, state: ClusterState, happened: readonly ClusterEvent[]): Shown {
  const { leader, term, writesPerSecond, nodes } = clusterAt(second, state.nodes, happened);
  const latest = Math.max(1, ...nodes.map(({ revision = 0 }) => revision));
  const time = timeOfDay(second * 1_000);
  const writes =
    writesPerSecond === undefined
      ? "no running node has load data for this time"
      : `${number(writesPerSecond)} ${writesPerSecond === 1 ? "write" : "writes"} per second`;
  return {
    title: leader === undefined ? `No leader at ${time}` : `${leader} was the leader at ${time}`,
    details: [`Term ${term}`, writes],
    nodes: nodes.map(({ name, role, revision }) => ({
      name,
      role,
      progress: revision === undefined ? undefined : revision / latest,
      note: revision === undefined ? "revision unknown" : `at revision ${number(revision)}`,
    })),
  };
}

function NodeCard({ node }: { readonly node: ShownNode & { readonly address: string } }) {
  const { name, role, address, progress, note, transfers = [] } = node;
  const style = role.replaceAll(" ", "-");
  return (
    <article class={`card node ${style}`}>
      <header>
        <h3>{name}</h3>
        <span class={`role ${style}`}>{role}</span>
      </header>
      <small>{address}</small>
      <progress value={progress ?? 0} aria-label="Replication" />
      <p class="muted">{note}</p>
      {transfers.map((transfer) => (
        <TransferBar key={transfer.keyspace} transfer={transfer} />
      ))}
    </article>
  );
}

/** The events until a moment; until now if there is none. */
function EventList({
  happened,
  second = Number.POSITIVE_INFINITY,
}: {
  readonly happened: readonly ClusterEvent[];
  readonly second: number | undefined;
}) {
  const shown = happened.filter(
    ({ kind, time }) => SHOWN_KINDS.test(kind) && Date.parse(time) < (second + 1) * 1_000,
  );
  return (
    <section>
      <h2>What happened</h2>
      <EventRows events={shown.slice(0, EVENTS_SHOWN)} />
    </section>
  );
}
