import { useEffect, useRef, useState } from "preact/hooks";
import uPlot from "uplot";

/** One line of a chart. */
export interface Series {
  readonly label: string;
  /** The name of a colour in styles.css, such as `series-1`. */
  readonly colour: string;
  readonly values: readonly (number | null)[];
  /** Fills the area below the line. */
  readonly isArea?: boolean;
}

interface LoadChartProps {
  readonly title: string;
  readonly seconds: readonly number[];
  readonly series: readonly Series[];
  readonly format: (value: number) => string;
}

const HEIGHT = 150;
const AXIS_FONT = "11px system-ui, sans-serif";

/** A chart over time. All charts of a page show the values at the same moment under the mouse. */
export function LoadChart({ title, seconds, series, format }: LoadChartProps) {
  const place = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot>(null);
  const [at, setAt] = useState<number | null>(null);
  const isDark = useColourScheme();
  const labels = series.map(({ label }) => label).join();

  useEffect(() => {
    const target = place.current;
    if (target === null) return undefined;
    const options = chartOptions(target, series, format, (index) => setAt(index));
    const created = new uPlot(options, [[], ...series.map(() => [])], target);
    plot.current = created;
    const resized = new ResizeObserver(() => {
      created.setSize({ width: target.clientWidth, height: HEIGHT });
    });
    resized.observe(target);
    return () => {
      resized.disconnect();
      created.destroy();
    };
  }, [labels, isDark]);

  useEffect(() => {
    plot.current?.setData([[...seconds], ...series.map(({ values }) => [...values])]);
  }, [seconds, series, isDark]);

  return (
    <figure class="card chart">
      <figcaption>
        <h3>{title}</h3>
        <ul class="legend">
          {series.map(({ label, colour, values }) => {
            const value = values.at(at ?? -1);
            return (
              <li key={label}>
                <i class={`swatch ${colour}`} />
                {label} <b>{typeof value === "number" ? format(value) : "–"}</b>
              </li>
            );
          })}
        </ul>
      </figcaption>
      <div ref={place} class="plot" />
    </figure>
  );
}

function chartOptions(
  target: HTMLElement,
  series: readonly Series[],
  format: (value: number) => string,
  hovered: (index: number | null) => void,
): uPlot.Options {
  const styles = getComputedStyle(target);
  const colour = (name: string): string => styles.getPropertyValue(`--${name}`).trim();
  const axis = {
    stroke: colour("muted"),
    font: AXIS_FONT,
    grid: { stroke: colour("line"), width: 1 },
    ticks: { show: false },
  };
  return {
    width: target.clientWidth,
    height: HEIGHT,
    padding: [8, 18, 0, 0],
    legend: { show: false },
    cursor: { y: false, points: { size: 6 }, drag: { x: false, y: false }, sync: { key: "load" } },
    scales: { y: { range: (_plot, _min, max) => [0, niceMaximum(max)] } },
    axes: [
      { ...axis, size: 24, space: 70, grid: { show: false }, values: clockTimes },
      { ...axis, size: 56, space: 36, values: (_plot, values) => values.map(format) },
    ],
    series: [
      {},
      ...series.map(({ label, colour: name, isArea = false }) => ({
        label,
        stroke: colour(name),
        width: 1.5,
        // A single busy second between idle ones has no line.
        points: { show: false, filter: isolatedPoints, size: 4, fill: colour(name) },
        ...(isArea ? { fill: `${colour(name)}22` } : {}),
      })),
    ],
    hooks: { setCursor: [({ cursor }) => hovered(cursor.idx ?? null)] },
  };
}

function isolatedPoints({ data }: uPlot, series: number): number[] {
  const values = data[series] ?? [];
  const has = (at: number): boolean => typeof values[at] === "number";
  return [...values.keys()].filter((at) => has(at) && !has(at - 1) && !has(at + 1));
}

/** Leaves some room above the line, and avoids a line at the top of an idle chart. */
function niceMaximum(max: number | null): number {
  return Math.max(1, (max ?? 0) * 1.15);
}

function clockTimes(_plot: uPlot, seconds: readonly number[]): string[] {
  return seconds.map((second) =>
    new Date(second * 1_000).toLocaleTimeString([], {
      hour: "2-digit",
      minute: "2-digit",
      second: "2-digit",
      hour12: false,
    }),
  );
}

/** Returns whether the page is dark, and renders the component again when that changes. */
function useColourScheme(): boolean {
  const [query] = useState(() => matchMedia("(prefers-color-scheme: dark)"));
  const [isDark, setDark] = useState(query.matches);
  useEffect(() => {
    const changed = (): void => setDark(query.matches);
    query.addEventListener("change", changed);
    return () => query.removeEventListener("change", changed);
  }, [query]);
  return isDark;
}
