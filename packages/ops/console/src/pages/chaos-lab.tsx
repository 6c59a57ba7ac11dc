import { useEffect, useRef, useState } from "preact/hooks";
import { cluster } from "../cluster-poller.ts";
import {
  clusterSource,
  distinctNodes,
  leaderOf,
  roleOf,
  type SeenNode,
  summaryOf,
} from "../cluster-state.ts";
import { duration, number } from "../format.ts";
import { LatencyChart, type Mark } from "../lab/latency-chart.tsx";
import {
  FAULT_MS,
  type OwnFaults,
  readFaults,
  replaceFaults,
  replaceProcessFault,
  supervisedNodes,
} from "../lab/node-faults.ts";
import { WriteLoad } from "../lab/write-load.ts";
import { RequestFailure } from "../request-failure.ts";
import { SourceNote } from "../source-note.tsx";
import { StateIcon } from "../state-icon.tsx";
import { useKeptFocus } from "../use-kept-focus.ts";
import { useSource } from "../use-source.ts";

const FRAME_MS = 100;
const NO_FAULTS: OwnFaults = { isCutOff: false, isSlow: false };

/**
 * Lets the user break nodes while the page writes, and shows that no acknowledged write is lost.
 */
export function ChaosLab() {
  const state = cluster.value;
  const [load, setLoad] = useState<WriteLoad>();
  const [marks, setMarks] = useState<readonly Mark[]>([]);
  const supervised = useSource(supervisedNodes, []);
  const [problem, setProblem] = useState("");
  const leader = leaderOf(state);
  const note = (kind: Mark["kind"], text: string): void =>
    setMarks((before) => [...before, { at: performance.now(), kind, text }]);

  useEffect(() => () => load?.end(), [load]);
  const leaderName = leader?.isUp === true ? leader.name : undefined;
  const lastLeader = useRef(leaderName);
  useEffect(() => {
    if (leaderName === undefined || leaderName === lastLeader.current) return;
    if (lastLeader.current !== undefined) note("leader", `${leaderName} leads`);
    lastLeader.current = leaderName;
  }, [leaderName]);

  const start = (): void => {
    const next = new WriteLoad();
    setLoad(next);
    next.run().catch((failure: Error) => setProblem(failure.message));
  };
  /** Does something to a node, and marks it in the chart. */
  const inject = (text: string, work: () => Promise<unknown>): void => {
    setProblem("");
    note("fault", text);
    work().catch((failure: unknown) => {
      if (!(failure instanceof RequestFailure)) throw failure;
      setProblem(`${text}: ${failure.message}`);
    });
  };
  const { state: kind, sentence, detail } = summaryOf(state);
  const source = clusterSource(state);
  if (source.value === undefined) return <SourceNote source={source} />;
  return (
    <div class="lab">
      <section class="summary" aria-live="polite">
        <StateIcon state={kind} />
        <div>
          <h1>{sentence}</h1>
          <p>
            {source.state === "live"
              ? detail
              : "Only a running node can start the others. All nodes restart automatically within a minute."}
          </p>
        </div>
      </section>
      <LoadPanel load={load} marks={marks} start={start} />
      {problem !== "" && <p role="alert">{problem}</p>}
      <section>
        <h2>Break something</h2>
        {supervised.value === undefined && <SourceNote source={supervised} />}
        <div class="victims">
          {distinctNodes(state).map((node) => (
            <NodeCard
              key={node.name}
              node={node}
              role={roleOf(node, state)}
              isSupervised={supervised.value?.includes(node.name)}
              inject={inject}
            />
          ))}
        </div>
        <p class="muted">
          Every fault expires after a minute.
          {supervised.value?.length === 0 &&
            " This page can only kill and pause nodes started by “holdfast up --enable-faults”."}
        </p>
      </section>
    </div>
  );
}

function LoadPanel(props: {
  readonly load: WriteLoad | undefined;
  readonly marks: readonly Mark[];
  readonly start: () => void;
}) {
  const { load, marks, start } = props;
  const place = useKeptFocus("button");
  const [now, setNow] = useState(performance.now());
  useEffect(() => {
    const timer = setInterval(() => {
      if (load?.isRunning === true) setNow(performance.now());
    }, FRAME_MS);
    return () => clearInterval(timer);
  }, [load]);
  if (load === undefined) {
    return (
      <section ref={place} class="card lab-start">
        <p>
          Start a workload: this page writes 20 values per second, like an application. Then kill
          the leader to see how your application would be affected.
        </p>
        <button type="button" onClick={start}>
          Start the load
        </button>
      </section>
    );
  }
  const { acknowledged, checked, lost } = load;
  const waitingMs = load.isRunning
    ? Math.max(0, ...[...load.waiting.values()].map((at) => now - at))
    : 0;
  const slowest = Math.max(0, ...acknowledged.map(({ tookMs }) => tookMs));
  const usual = median(acknowledged.slice(-100).map(({ tookMs }) => tookMs));
  return (
    <section ref={place} class="card lab-load">
      <div class="lab-figures">
        <p class={lost === 0 ? "is-good" : "is-bad"}>
          <strong>Acknowledged writes lost: {checked === undefined ? "–" : lost}</strong>
          <span>
            {checked === undefined
              ? "The first check will run shortly."
              : `${number(checked.writes)} writes read back ${now - checked.at < 1 ? "just now" : `${duration(now - checked.at)} ago`}`}
          </span>
        </p>
        <p>
          <strong class="acknowledged">{number(acknowledged.length)}</strong>
          <span>acknowledged</span>
        </p>
        <p>
          <strong>{duration(usual)}</strong>
          <span>usual write</span>
        </p>
        <p>
          <strong>{duration(Math.max(slowest, waitingMs))}</strong>
          <span>longest wait</span>
        </p>
        <button type="button" class="quiet" onClick={load.isRunning ? () => load.end() : start}>
          {load.isRunning ? "Stop the load" : "Start again"}
        </button>
      </div>
      <LatencyChart now={now} acknowledged={acknowledged} waitingMs={waitingMs} marks={marks} />
    </section>
  );
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}

function NodeCard(props: {
  readonly node: SeenNode;
  readonly role: string;
  /** `undefined` while that is unknown. */
  readonly isSupervised: boolean | undefined;
  readonly inject: (text: string, work: () => Promise<unknown>) => void;
}) {
  const { node, role, isSupervised, inject } = props;
  const { name, isUp } = node;
  const place = useKeptFocus("button");
  const [own, setOwn] = useState<OwnFaults>(NO_FAULTS);
  // Another browser may have injected faults, and they end by themselves. After a failed read, the
  // next report starts another.
  useEffect(() => {
    if (isUp) readFaults(node).then(setOwn, () => undefined);
  }, [node.report]);
  const replace = (text: string, change: Partial<OwnFaults>) => () =>
    inject(text, async () => setOwn(await replaceFaults(node, { ...own, ...change })));
  const process =
    (text: string, state: "killed" | "paused", forMs = FAULT_MS) =>
    () =>
      inject(text, () => replaceProcessFault(name, { state, forMs }));
  const { isCutOff, isSlow } = own;
  return (
    <article ref={place} class="card victim">
      <h3>
        {name} <span class={`role ${role.replace(" ", "-")}`}>{role}</span>
      </h3>
      {isUp ? (
        // The `key` attributes keep Preact from reusing the focused button for another action.
        <div key="up" class="victim-buttons">
          {isSupervised && (
            <>
              <button
                type="button"
                class={role === "leader" ? "" : "quiet"}
                onClick={process(`${name} killed`, "killed")}
              >
                Kill
              </button>
              <button type="button" class="quiet" onClick={process(`${name} paused`, "paused")}>
                Pause
              </button>
              <button
                type="button"
                class="quiet"
                onClick={process(`${name} restarts`, "killed", 1)}
              >
                Restart
              </button>
            </>
          )}
          <button
            type="button"
            class="quiet"
            aria-pressed={isCutOff}
            onClick={replace(`${name} ${isCutOff ? "connected" : "cut off"}`, {
              isCutOff: !isCutOff,
            })}
          >
            Cut off
          </button>
          <button
            type="button"
            class="quiet"
            aria-pressed={isSlow}
            onClick={replace(`${name}: ${isSlow ? "fast" : "slow"} disk`, { isSlow: !isSlow })}
          >
            Slow disk
          </button>
        </div>
      ) : (
        <div key="down" class="victim-buttons">
          {isSupervised && (
            <button
              type="button"
              onClick={() => inject(`${name} returns`, () => replaceProcessFault(name, undefined))}
            >
              Bring it back
            </button>
          )}
          {isSupervised === true && <small>It also restarts automatically.</small>}
          {isSupervised === false && <small>Restart its process.</small>}
        </div>
      )}
    </article>
  );
}
