import { byteCount } from "@holdfast/base";
import type { Finding } from "@holdfast/health";
import { useMemo, useState } from "preact/hooks";
import { cluster } from "../cluster-poller.ts";
import {
  type ClusterState,
  clusterSource,
  distinctNodes,
  isRootIn,
  problemsOf,
  roleOf,
  type SeenNode,
  summaryOf,
  transfersTo,
} from "../cluster-state.ts";
import { EventList } from "../event-list.tsx";
import { duration, number } from "../format.ts";
import { LoadChart } from "../load-chart.tsx";
import { loadSeries } from "../load-series.ts";
import { QuotaUse } from "../quota-use.tsx";
import { SourceNote } from "../source-note.tsx";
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
  const source = clusterSource(state);
  const isRoot = isRootIn(state);
  if (source.value === undefined) return <SourceNote source={source} />;
  return (
    <>
      <SummaryLine state={state} />
      {problemsOf(state).map((finding) => (
        <ProblemCard key={`${finding.problem}${finding.cause}`} finding={finding} />
      ))}
      <SourceNote source={source} />
      {isRoot && <QuotaUse state={state} />}
      <Charts nodes={state.nodes} />
      <NodeTable state={state} hasSizes={isRoot} />
      {isRoot && <TopClients />}
      <EventList title="Latest events" step={EVENTS_SHOWN} />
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

interface TableProps {
  readonly state: ClusterState;
  readonly hasSizes: boolean;
}

function NodeTable({ state, hasSizes }: TableProps) {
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
              {hasSizes && <th class="number">Data</th>}
              <th class="number">Free disk</th>
              <th>Version</th>
            </tr>
          </thead>
          <tbody>
            {distinctNodes(state).map((node) => (
              <NodeRow key={node.name} node={node} state={state} hasSizes={hasSizes} />
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}

function NodeRow({ node, state, hasSizes }: TableProps & { readonly node: SeenNode }) {
  const { name, member, isUp, behind } = node;
  const role = roleOf(node, state);
  const report = isUp ? node.report : undefined;
  const free = report?.diskFreeBytes;
  return (
    <tr>
      <th scope="row">
        {name} <small>{member?.clientAddress}</small>
        {transfersTo(node, state).map((transfer) => (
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
        {isUp && behind !== undefined ? number(behind) : "–"}
      </td>
      {hasSizes && (
        <td class="number" data-label="Data">
          {report?.stateBytes === undefined ? "–" : byteCount(report.stateBytes)}
        </td>
      )}
      <td class="number" data-label="Free disk">
        {free === undefined ? "–" : byteCount(free)}
      </td>
      <td data-label="Version">{report?.version ?? "–"}</td>
    </tr>
  );
}
