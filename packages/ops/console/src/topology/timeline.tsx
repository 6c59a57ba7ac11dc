import type { ClusterEvent } from "@holdfast/health";
import type { SeenNode } from "../cluster-state.ts";
import { ago, duration, timeOfDay } from "../format.ts";

const HOUR_MS = 3_600_000;

/** Shows who led in the last hour, and lets the user choose a moment of it. */
export function Timeline({
  nodes,
  happened,
  second,
  choose,
}: {
  readonly nodes: readonly SeenNode[];
  readonly happened: readonly ClusterEvent[];
  /** The chosen moment, in seconds since 1970; `undefined` is now. */
  readonly second: number | undefined;
  readonly choose: (second: number | undefined) => void;
}) {
  const now = Date.now();
  const terms = happened
    .filter(({ kind }) => kind === "leader")
    .map(({ node, time }) => ({ node, at: Date.parse(time) }));
  if (terms.length === 0) return null;
  const oldest = Math.max(now - HOUR_MS, terms.at(-1)?.at ?? now);
  const place = (at: number): number => (100 * (Math.max(at, oldest) - oldest)) / (now - oldest);
  const lastSecond = Math.floor(now / 1_000);
  const shown = second === undefined ? 100 : place(second * 1_000);
  return (
    <section>
      <div class="section-head">
        <h2>Leadership since {timeOfDay(oldest)}</h2>
        {second === undefined ? (
          <small>Drag the slider to view an earlier point in time.</small>
        ) : (
          <button type="button" class="small" onClick={() => choose(undefined)}>
            Back to now
          </button>
        )}
      </div>
      <div class="card timeline">
        {nodes.map(({ name }) => (
          <div key={name} class="lane">
            <b>{name}</b>
            <svg
              viewBox="0 0 100 10"
              preserveAspectRatio="none"
              role="img"
              aria-label={`When ${name} led`}
            >
              {terms.map(({ node, at }, index) => {
                const end = terms[index - 1]?.at ?? now;
                if (node !== name || end <= oldest) return null;
                const width = Math.max(0.3, place(end) - place(at));
                return (
                  <rect key={at} x={place(at)} width={width} height="10">
                    <title>
                      from {timeOfDay(at)} for {duration(end - at)}, began {ago(at)}
                    </title>
                  </rect>
                );
              })}
              <line x1={shown} x2={shown} y2="10" />
            </svg>
          </div>
        ))}
        <div class="lane">
          <span />
          <input
            type="range"
            aria-label="Moment"
            aria-valuetext={second === undefined ? "now" : timeOfDay(second * 1_000)}
            min={Math.floor(oldest / 1_000)}
            max={lastSecond}
            value={second ?? lastSecond}
            onInput={({ currentTarget: { valueAsNumber } }) =>
              choose(valueAsNumber >= lastSecond ? undefined : valueAsNumber)
            }
          />
        </div>
      </div>
    </section>
  );
}
