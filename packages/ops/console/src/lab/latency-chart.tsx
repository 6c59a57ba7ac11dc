import { useEffect, useRef, useState } from "preact/hooks";
import type { Acknowledged } from "./write-load.ts";

/** Something that happened during the load. */
export interface Mark {
  readonly at: number;
  readonly kind: "fault" | "leader";
  readonly text: string;
}

interface LatencyChartProps {
  readonly now: number;
  readonly acknowledged: readonly Acknowledged[];
  /** For how long the oldest write waits. */
  readonly waitingMs: number;
  readonly marks: readonly Mark[];
}

const SHOWN_MS = 60_000;
const HEIGHT = 240;
const LEFT = 48;
const TOP = 52;
/** Marks at the same time have their texts below each other. */
const MARK_ROWS = 3;
const MARK_ROW = 14;
/** The space for the text of a mark. A text without it is hidden. */
const MARK_WIDTH = 90;
const BOTTOM = 22;
/** The vertical axis is logarithmic: an election takes a hundred times longer than a write. */
const LINES = [
  [1, "1 ms"],
  [10, "10 ms"],
  [100, "100 ms"],
  [1_000, "1 s"],
  [10_000, "10 s"],
] as const;

/** How long each write took in the last minute, with the faults and the new leaders. */
export function LatencyChart({ now, acknowledged, waitingMs, marks }: LatencyChartProps) {
  const frame = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  useEffect(() => {
    if (frame.current === null) return undefined;
    const observer = new ResizeObserver(([entry]) => setWidth(entry?.contentRect.width ?? 0));
    observer.observe(frame.current);
    return () => observer.disconnect();
  }, []);

  const x = (at: number): number => LEFT + (width - LEFT) * (1 - (now - at) / SHOWN_MS);
  const points = acknowledged
    .filter(({ at }) => now - at < SHOWN_MS)
    .map(({ at, tookMs }) => [x(at), heightOf(tookMs)] as const);
  if (waitingMs > LONG_MS) points.push([x(now), heightOf(waitingMs)]);
  const line = points.map(([px, py]) => `${px.toFixed(1)} ${py.toFixed(1)}`).join("L");
  const base = HEIGHT - BOTTOM;
  const shown = marks.filter(({ at }) => now - at < SHOWN_MS);
  const isAtEnd = ({ at }: Mark): boolean => x(at) > width - MARK_WIDTH;
  const textStart = (mark: Mark): number => x(mark.at) - (isAtEnd(mark) ? MARK_WIDTH : 0);
  return (
    <div ref={frame}>
      <svg class="latency" width={width} height={HEIGHT} role="img" aria-label="Write latency">
        {LINES.map(([ms, label]) => (
          <g key={ms}>
            <line class="rule" x1={LEFT} x2={width} y1={heightOf(ms)} y2={heightOf(ms)} />
            <text x={LEFT - 8} y={heightOf(ms) + 4} text-anchor="end">
              {label}
            </text>
          </g>
        ))}
        {points.length > 1 && (
          <>
            <path
              class="area"
              d={`M${points[0]?.[0]} ${base}L${line}L${points.at(-1)?.[0]} ${base}Z`}
            />
            <path class="line" d={`M${line}`} />
          </>
        )}
        {shown.map((mark, place) => {
          const { at, kind, text } = mark;
          const top = (place % MARK_ROWS) * MARK_ROW;
          const next = shown[place + MARK_ROWS];
          const fits = next === undefined || textStart(next) - textStart(mark) >= MARK_WIDTH;
          return (
            <g key={`${at} ${text}`} class={`mark is-${kind}`}>
              <line x1={x(at)} x2={x(at)} y1={top} y2={base} />
              {fits && (
                <text
                  x={x(at) + (isAtEnd(mark) ? -5 : 5)}
                  y={top + 10}
                  text-anchor={isAtEnd(mark) ? "end" : "start"}
                >
                  {text}
                </text>
              )}
            </g>
          );
        })}
        <text x={LEFT} y={HEIGHT - 5}>
          1 minute ago
        </text>
        <text x={width} y={HEIGHT - 5} text-anchor="end">
          now
        </text>
      </svg>
    </div>
  );
}

/** A write that waits longer is shown before it ends. */
const LONG_MS = 50;

function heightOf(ms: number): number {
  const decades = Math.min(4, Math.max(0, Math.log10(ms)));
  return HEIGHT - BOTTOM - (decades / 4) * (HEIGHT - BOTTOM - TOP);
}
