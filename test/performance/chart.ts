import type { Measured, Pair } from "./cases.ts";
import { median } from "./report.ts";

const PANELS = [
  { title: "Puts", kind: "put" },
  { title: "Linearizable gets", kind: "get" },
];
const WIDTH = 560;
const HEIGHT = 380;
/** The area for points. Its margins hold the labels of the axes. */
const AREA = { left: 52, right: WIDTH - 24, top: 24, bottom: HEIGHT - 48 };
const TICKS = 5;

interface Point {
  readonly inFlight: number;
  readonly perSecond: number;
  readonly ms: number;
}

interface Series {
  readonly name: string;
  /** Its CSS class. */
  readonly style: string;
  /**
   * Where labels are, relative to their points: the lines rise to the right, so they leave the
   * other two corners free.
   */
  readonly label: { readonly anchor: "start" | "end"; readonly dx: number; readonly dy: number };
  readonly points: readonly Point[];
}

const BELOW_RIGHT = { anchor: "start", dx: 7, dy: 14 } as const;
const ABOVE_LEFT = { anchor: "end", dx: -7, dy: -6 } as const;

/** Returns an HTML page that shows the latency of both stores over their throughput. */
export function chartPage(
  measured: Measured,
  { notes }: { readonly notes: readonly string[] },
): string {
  const figures = PANELS.map(({ title, kind }) => {
    const series = [
      {
        name: "etcd",
        style: "etcd",
        label: BELOW_RIGHT,
        points: pointsOf(measured, "baseline", kind),
      },
      {
        name: "Holdfast",
        style: "holdfast",
        label: ABOVE_LEFT,
        points: pointsOf(measured, "candidate", kind),
      },
    ];
    return `<figure><figcaption>${title}</figcaption>${panel(title, series)}</figure>`;
  });
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Holdfast and etcd: latency over throughput</title>
<style>${STYLE}</style>
<h1>Latency over throughput</h1>
<p class="legend"><span class="etcd">etcd</span><span class="holdfast">Holdfast</span></p>
<p>Each point is a load with a fixed number of requests in flight, which is its label. Lower and further right is better.</p>
<main>${figures.join("\n")}</main>
${notes.map((note) => `<p class="note">${note}</p>`).join("\n")}
</html>
`;
}

function pointsOf(measured: Measured, side: keyof Pair, kind: string): readonly Point[] {
  return [...measured]
    .filter(([{ load, usesSdk }]) => load.startsWith(`${kind}:`) && !usesSdk)
    .map(([{ load }, rounds]) => ({
      inFlight: Number(load.slice(kind.length + 1)),
      perSecond: median(rounds.map((pair) => pair[side].answered ?? 0)),
      ms: median(rounds.map((pair) => pair[side].p50Ms ?? 0)),
    }))
    .filter(({ ms }) => ms > 0)
    .sort((a, b) => a.inFlight - b.inFlight);
}

function panel(title: string, series: readonly Series[]): string {
  const points = series.flatMap((one) => one.points);
  const step = roundStep(Math.max(1, ...points.map(({ perSecond }) => perSecond)) / TICKS);
  const rateMax = step * Math.ceil(Math.max(1, ...points.map((one) => one.perSecond)) / step);
  const decades = points.map(({ ms }) => Math.log10(ms));
  const [low, high] = [Math.floor(Math.min(0, ...decades)), Math.ceil(Math.max(1, ...decades))];
  const x = (perSecond: number) =>
    round(AREA.left + (perSecond / rateMax) * (AREA.right - AREA.left));
  const y = (ms: number) =>
    round(AREA.bottom - ((Math.log10(ms) - low) / (high - low)) * (AREA.bottom - AREA.top));

  const rates = Array.from({ length: Math.round(rateMax / step) + 1 }, (_, at) => at * step);
  const latencies = Array.from({ length: high - low + 1 }, (_, at) => 10 ** (low + at));
  const grid = [
    ...latencies.map(
      (ms) =>
        `<path class="grid" d="M${AREA.left} ${y(ms)}H${AREA.right}"/><text class="end" x="${AREA.left - 8}" y="${y(ms) + 4}">${Number(ms.toPrecision(1)).toLocaleString("en")}</text>`,
    ),
    ...rates.map(
      (rate) =>
        `<text class="middle" x="${x(rate)}" y="${AREA.bottom + 18}">${rate.toLocaleString("en")}</text>`,
    ),
    `<text x="${AREA.left - 44}" y="12">median ms</text>`,
    `<text class="end" x="${AREA.right}" y="${AREA.bottom + 38}">requests per second</text>`,
  ];
  const lines = series.map(({ name, style, label, points: own }) => {
    const path = own.map(({ perSecond, ms }) => `${x(perSecond)} ${y(ms)}`).join("L");
    const marks = own.map(
      ({ inFlight, perSecond, ms }) =>
        `<circle cx="${x(perSecond)}" cy="${y(ms)}" r="4.5"><title>${name}, ${inFlight} in flight: ${perSecond.toFixed(0)}/s, ${ms.toFixed(2)} ms</title></circle><text class="${label.anchor}" x="${x(perSecond) + label.dx}" y="${y(ms) + label.dy}">${inFlight}</text>`,
    );
    return `<g class="${style}">${path === "" ? "" : `<path d="M${path}"/>`}${marks.join("")}</g>`;
  });
  return `<svg viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img" aria-label="${title}">${grid.join("")}${lines.join("")}</svg>`;
}

/** The next larger number of the form 1, 2 or 5 times a power of ten. */
function roundStep(least: number): number {
  const power = 10 ** Math.floor(Math.log10(least));
  return power * ([1, 2, 5].find((factor) => factor * power >= least) ?? 10);
}

function round(coordinate: number): number {
  return Math.round(coordinate * 10) / 10;
}

const STYLE = `
:root { color-scheme: light dark; --page: #fcfcfb; --text: #1a1a19; --faint: #5f5e59; --grid: #e3e2dd; --etcd: #c9501f; --holdfast: #2a78d6; }
@media (prefers-color-scheme: dark) {
  :root { --page: #1a1a19; --text: #f4f3ef; --faint: #b3b1a9; --grid: #3a3936; --etcd: #ef8354; --holdfast: #5ba0f2; }
}
body { margin: 2rem auto; padding: 0 1rem; max-width: 75rem; background: var(--page); color: var(--text); font: 1rem/1.5 system-ui, sans-serif; }
h1 { font-size: 1.5rem; margin: 0; }
main { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 26rem), 1fr)); gap: 1.5rem; }
figure { margin: 0; }
figcaption { font-weight: 600; }
svg { width: 100%; height: auto; }
svg text { fill: var(--faint); font-size: 12px; }
.end { text-anchor: end; }
.middle { text-anchor: middle; }
.grid { stroke: var(--grid); }
.etcd { --color: var(--etcd); }
.holdfast { --color: var(--holdfast); }
g path { fill: none; stroke: var(--color); stroke-width: 2; stroke-linejoin: round; }
g circle { fill: var(--color); stroke: var(--page); stroke-width: 2; }
svg g text { fill: var(--text); stroke: var(--page); stroke-width: 4; paint-order: stroke; }
.legend span { margin-right: 1.5rem; }
.legend span::before { content: ""; display: inline-block; width: 0.75rem; height: 0.75rem; margin-right: 0.5rem; border-radius: 50%; background: var(--color); }
.note { color: var(--faint); font-size: 0.875rem; margin: 0.25rem 0; }
`;
