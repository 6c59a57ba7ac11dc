import { byteCount } from "@holdfast/base";
import type { SnapshotTransferReport } from "@holdfast/client";
import type { ClusterEvent, Finding } from "@holdfast/health";
import { useMemo, useState } from "preact/hooks";
import { cluster, events } from "../cluster-poller.ts";
import {
  bestReport,
  type ClusterState,
  distinctNodes,
  leaderOf,
  problemsOf,
  roleOf,
  type SeenNode,
  summaryOf,
  transfersTo,
} from "../cluster-state.ts";
import { EventRows } from "../event-rows.tsx";
import { duration, number } from "../format.ts";
import { LoadChart } from "../load-chart.tsx";
import { loadSeries } from "../load-series.ts";
import { QuotaUse } from "../quota-use.tsx";
import { StateIcon } from "../state-icon.tsx";
import { TopClients } from "../top-clients.tsx";
import { TransferBar } from "../transfer-bar.tsx";

const RANGES = [
  { label: "5 minutes", seconds: 300 },
  { label: "1 hour", seconds: 3_600 },
] as const;
const EVENTS_SHOWN = 10;

export function Overview() {
  const state = cluster.value;
  const latest = events.value;
  if (state.nodes.length === 0) return <p class="waiting">Querying the nodes…</p>;
  return (
    <>
      <SummaryLine state={state} />
      {problemsOf(state).map((finding) => (
        <ProblemCard key={`${finding.problem}${finding.cause}`} finding={finding} />
      ))}
      <QuotaUse state={state} />
      <Charts nodes={state.nodes} />
      <NodeTable state={state} />
      <TopClients />
      {latest.length > 0 && <EventList latest={latest.slice(0, EVENTS_SHOWN)} />}
    </>
  );
}

function SummaryLine({ state }: { readonly state: ClusterState }) {
  const { state: kind, sentence, detail } = summaryOf(state);
  return (
    <section class="summary" aria-live="polite">
      <StateIcon state={kind} />
      <div>
        <h1>{sentence}</h1>
        <p>{detail}</p>
      </div>
    </section>
  );
}

function ProblemCard({ finding }: { readonly finding: Finding }) {
  const { severity, problem, cause, next } = finding;
  return (
    <section class="card problem">
      <StateIcon state={severity === "error" ? "bad" : severity} />
      <div>
        <h2>{problem}</h2>
        <p>{cause}</p>
        <p>
          <b>Next:</b> {next}
        </p>
      </div>
    </section>
  );
}

function Charts({ nodes }: { readonly nodes: readonly SeenNode[] }) {
  const [range, setRange] = useState<number>(RANGES[0].seconds);
  const load = useMemo(() => loadSeries(nodes, range), [nodes, range]);
  return (
    <section>
      <div class="section-head">
        <h2>Load</h2>
        <fieldset class="choice">
          <legend class="hidden">Time range</legend>
          {RANGES.map(({ label, seconds }) => (
            <label key={label}>
              <input
                type="radio"
                name="range"
                checked={seconds === range}
                onChange={() => setRange(seconds)}
              />
              {label}
            </label>
          ))}
        </fieldset>
      </div>
      <div class="charts">
        <LoadChart
          title="Writes per second"
          seconds={load.seconds}
          series={load.writes}
          format={number}
        />
        <LoadChart
          title="Reads per second"
          seconds={load.seconds}
          series={load.reads}
          format={number}
        />
        <LoadChart title="Latency" seconds={load.seconds} series={load.latency} format={duration} />
        <LoadChart
          title="Event-loop delay"
          seconds={load.seconds}
          series={load.loopDelay}
          format={duration}
        />
      </div>
    </section>
  );
}

function NodeTable({ state }: { readonly state: ClusterState }) {
  const leader = leaderOf(state);
  const committed = bestReport(state)?.committed ?? 0;
  return (
    <section>
      <h2>Nodes</h2>
      <div class="card table">
        <table class="rows">
          <thead>
            <tr>
              <th>Node</th>
              <th>Role</th>
              <th>Zone</th>
              <th class="number">Responds in</th>
              <th class="number">Entries behind</th>
              <th class="number">Data</th>
              <th class="number">Free disk</th>
              <th>Version</th>
            </tr>
          </thead>
          <tbody>
            {distinctNodes(state).map((node) => (
              <NodeRow
                key={node.name}
                node={node}
                role={roleOf(node, leader)}
                committed={committed}
                transfers={transfersTo(node, state)}
              />
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}

function NodeRow({
  node,
  role,
  committed,
  transfers,
}: {
  readonly node: SeenNode;
  readonly role: string;
  readonly committed: number;
  readonly transfers: readonly SnapshotTransferReport[];
}) {
  const { name, member, isUp } = node;
  const report = isUp ? node.report : undefined;
  const free = report?.diskFreeBytes;
  return (
    <tr>
      <th scope="row">
        {name} <small>{member?.clientAddress}</small>
        {transfers.map((transfer) => (
          <TransferBar key={transfer.keyspace} transfer={transfer} />
        ))}
      </th>
      <td data-label="Role">
        <span class={`role ${role.replace(" ", "-")}`}>{role}</span>
      </td>
      <td data-label="Zone">{member?.zone || "–"}</td>
      <td class="number" data-label="Responds in">
        {report ? duration(node.responseMs) : "–"}
      </td>
      <td class="number" data-label="Entries behind">
        {report ? number(Math.max(0, committed - report.applied)) : "–"}
      </td>
      <td class="number" data-label="Data">
        {report ? byteCount(report.stateBytes) : "–"}
      </td>
      <td class="number" data-label="Free disk">
        {free === undefined ? "–" : byteCount(free)}
      </td>
      <td data-label="Version">{report?.version ?? "–"}</td>
    </tr>
  );
}

function EventList({ latest }: { readonly latest: readonly ClusterEvent[] }) {
  return (
    <section>
      <h2>Latest events</h2>
      <EventRows events={latest} />
    </section>
  );
}
