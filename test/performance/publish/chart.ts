/** One bar. Above 1, Holdfast is better than etcd by that factor. */
export interface Bar {
  readonly label: string;
  readonly advantage: number;
}

const WIDTH = 860;
const LABEL_WIDTH = 350;
const ROW_HEIGHT = 26;
const HEAD_HEIGHT = 40;
/** The room for the figure at the end of a bar. */
const MARGIN = 56;
const STYLE = `
svg { --page: #fcfcfb; --text: #1a1a19; --etcd: #c9501f; --holdfast: #2a78d6; font: 13px system-ui, sans-serif }
@media (prefers-color-scheme: dark) { svg { --page: #1a1a19; --text: #f4f3ef; --etcd: #ef8354; --holdfast: #5ba0f2 } }
text { fill: var(--text) } path { stroke: var(--text) }
.page { fill: var(--page) } .etcd { fill: var(--etcd) } .holdfast { fill: var(--holdfast) }
`;

/** Formats how many times better the better store is, such as `1.4×`. */
export function factorOf(advantage: number): string {
  const factor = Math.max(advantage, 1 / advantage);
  return `${factor.toFixed(factor < 10 ? 1 : 0)}×`;
}

/** Returns an SVG image. Its scale is logarithmic, so equal factors of both stores look equal. */
export function chart(bars: readonly Bar[]): string {
  const logs = bars.map(({ advantage }) => Math.log2(advantage));
  const [low, high] = [Math.min(-1, ...logs), Math.max(1, ...logs)];
  const scale = (WIDTH - LABEL_WIDTH - 2 * MARGIN) / (high - low);
  const x = (log: number): number => Math.round(LABEL_WIDTH + MARGIN + (log - low) * scale);
  const height = HEAD_HEIGHT + (bars.length + 1) * ROW_HEIGHT;
  const rows = bars.map(({ label, advantage }, at) => {
    const [y, end] = [HEAD_HEIGHT + at * ROW_HEIGHT, x(Math.log2(advantage))];
    const [store, anchor, gap] = advantage < 1 ? ["etcd", "end", -6] : ["holdfast", "start", 6];
    return `<text x="12" y="${y + 13}">${label.replaceAll("`", "")}</text>
<rect class="${store}" x="${Math.min(end, x(0))}" y="${y}" width="${Math.abs(end - x(0))}" height="16"/>
<text x="${end + gap}" y="${y + 13}" text-anchor="${anchor}">${factorOf(advantage)}</text>`;
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${height}" role="img">
<title>How many times better Holdfast or etcd is in each case</title>
<style>${STYLE}</style>
<rect class="page" width="${WIDTH}" height="${height}"/>
<text x="${x(0) - 10}" y="24" text-anchor="end" font-weight="600">etcd is better</text>
<text x="${x(0) + 10}" y="24" font-weight="600">Holdfast is better</text>
${rows.join("\n")}
<path d="M${x(0)} 10V${height - ROW_HEIGHT}"/>
<text x="${x(0)}" y="${height - 10}" text-anchor="middle">logarithmic scale</text>
</svg>
`;
}
