import type { Mark, Outcome, WriteSample } from "../outcome.ts";

const WIDTH = 1000;
/** The area for writes. Its margins hold the names of faults and of the axes. */
const AREA = { left: 56, right: WIDTH - 12, top: 46, bottom: 236 };
const MS = { min: 0.5, max: 10_000 };
const ROW_HEIGHT = 18;
/** One dot for all writes of a column with about the same duration: pages stay small. */
const COLUMNS = 400;
const STEPS_PER_DECADE = 8;
const TICKS = 10;
const NAME_LENGTH_MAX = 60;
const NAME_WIDTH_PER_LETTER = 6.2;

/** Draws the duration of all writes over time, with the faults and the roles of the nodes. */
export function faultChart(outcome: Outcome): string {
  const { durationMs, roles, marks } = outcome;
  const x = (at: number): number =>
    round(AREA.left + (Math.min(at, durationMs) / durationMs) * (AREA.right - AREA.left));
  const height = AREA.bottom + 34 + roles.length * ROW_HEIGHT;
  const rows = roles.map(({ node, spans }, row) => {
    const y = AREA.bottom + 30 + row * ROW_HEIGHT;
    const bars = spans.map(
      ({ role, from, to }) =>
        `<rect class="${role}" x="${x(from)}" y="${y}" width="${Math.max(1, round(x(to) - x(from)))}" height="${ROW_HEIGHT - 5}"><title>${node}: ${role}</title></rect>`,
    );
    return `<text class="end" x="${AREA.left - 8}" y="${y + 11}">${escaped(node)}</text>${bars.join("")}`;
  });
  const content = [
    ...grid(durationMs, x),
    ...faults(marks, durationMs, x),
    ...dots(outcome.writes, x),
    ...rows,
  ];
  return `<svg viewBox="0 0 ${WIDTH} ${height}" role="img" aria-label="duration of writes over time">${content.join("")}</svg>`;
}

function y(ms: number): number {
  const bounded = Math.min(MS.max, Math.max(MS.min, ms));
  const share = Math.log(bounded / MS.min) / Math.log(MS.max / MS.min);
  return round(AREA.bottom - share * (AREA.bottom - AREA.top));
}

function grid(durationMs: number, x: (at: number) => number): readonly string[] {
  const seconds = durationMs / 1000;
  const step = [1, 2, 5, 10, 20, 30, 60, 120, 300].find((size) => seconds / size <= TICKS) ?? 600;
  const times = Array.from({ length: Math.floor(seconds / step) + 1 }, (_, at) => at * step);
  return [
    ...[1, 10, 100, 1000, 10_000].map(
      (ms) =>
        `<path class="grid" d="M${AREA.left} ${y(ms)}H${AREA.right}"/><text class="end" x="${AREA.left - 8}" y="${y(ms) + 4}">${ms < 1000 ? `${ms} ms` : `${ms / 1000} s`}</text>`,
    ),
    ...times.map(
      (at) => `<text class="middle" x="${x(at * 1000)}" y="${AREA.bottom + 18}">${at} s</text>`,
    ),
  ];
}

/** Shades each fault. Names that would overlap use the second line, or are left to the tooltip. */
function faults(
  marks: readonly Mark[],
  durationMs: number,
  x: (at: number) => number,
): readonly string[] {
  const freeFrom = [0, 0];
  return marks.map(({ text, from, to = from }) => {
    const left = x(from);
    const width = Math.max(2, round(x(Math.min(to, durationMs)) - left));
    const name = text.length > NAME_LENGTH_MAX ? `${text.slice(0, NAME_LENGTH_MAX)}…` : text;
    const nameWidth = name.length * NAME_WIDTH_PER_LETTER;
    const start = Math.min(left, AREA.right - nameWidth);
    const line = freeFrom.findIndex((free) => free <= start);
    if (line >= 0) freeFrom[line] = start + nameWidth + 8;
    const label =
      line < 0
        ? ""
        : `<text class="fault-name" x="${round(start)}" y="${14 + 16 * line}">${escaped(name)}</text>`;
    return `<rect class="fault" x="${left}" y="${AREA.top - 8}" width="${width}" height="${AREA.bottom - AREA.top + 8}"><title>${escaped(text)}</title></rect>${label}`;
  });
}

function dots(writes: readonly WriteSample[], x: (at: number) => number): readonly string[] {
  const places = new Map<string, WriteSample>();
  const columnWidth = (AREA.right - AREA.left) / COLUMNS;
  for (const write of writes) {
    const column = Math.floor((x(write.at) - AREA.left) / columnWidth);
    const row = Math.round(Math.log10(Math.max(MS.min, write.ms)) * STEPS_PER_DECADE);
    places.set(`${column} ${row} ${write.isFailed}`, write);
  }
  return [...places.values()].map(
    ({ at, ms, isFailed }) =>
      `<circle class="${isFailed ? "failed" : "write"}" cx="${x(at)}" cy="${y(ms)}" r="${isFailed ? 3.5 : 1.8}"/>`,
  );
}

function round(coordinate: number): number {
  return Math.round(coordinate * 10) / 10;
}

/** Text for HTML. */
export function escaped(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll('"', "&quot;");
}
