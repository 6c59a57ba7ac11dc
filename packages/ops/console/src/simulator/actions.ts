import type { Millis } from "@holdfast/base";

/** What the user does to the cluster, at a moment of the simulated time. */
export type Action =
  | { readonly at: Millis; readonly kind: "kill" | "start"; readonly node: number }
  | { readonly at: Millis; readonly kind: "cut" | "heal"; readonly link: Link };

/** Two nodes, the lower number first. */
export type Link = readonly [number, number];

export interface Run {
  readonly seed: number;
  /** Ordered by time. */
  readonly actions: readonly Action[];
}

export const NODE_COUNT = 5;
/** A run ends after this simulated time, so that going back never takes long. */
export const RUN_MS_MAX = 120_000;
export const ACTIONS_MAX = 200;
const SEED_MAX = 999_999;

export const LINKS: readonly Link[] = Array.from({ length: NODE_COUNT }, (_, a) =>
  Array.from({ length: NODE_COUNT - a - 1 }, (_, b): Link => [a + 1, a + b + 2]),
).flat();

/** `seed=7&do=1200-kill-1,2500-cut-1-2`: readable, and short enough for a chat. */
export function formatRun({ seed, actions }: Run): string {
  const words = actions.map((action) => {
    const target = "node" in action ? action.node : action.link.join("-");
    return `${action.at}-${action.kind}-${target}`;
  });
  return words.length === 0 ? `seed=${seed}` : `seed=${seed}&do=${words.join(",")}`;
}

/**
 * Parses the query of a link. Returns `undefined` if it is not a run, so that the page can say so.
 */
export function parseRun(query: string): Run | undefined {
  const parameters = new URLSearchParams(query);
  // A default for a part that is missing or misspelled would play another run.
  if (!/^seed=\d+(&do=[^&]+)?$/.test(query)) return undefined;
  const seed = Number(parameters.get("seed"));
  if (!isWhole(seed, SEED_MAX)) return undefined;
  const words = parameters.get("do")?.split(",") ?? [];
  if (words.length > ACTIONS_MAX) return undefined;
  const actions: Action[] = [];
  for (const word of words) {
    const action = parseAction(word);
    if (action === undefined || action.at < (actions.at(-1)?.at ?? 0)) return undefined;
    actions.push(action);
  }
  return { seed, actions };
}

function parseAction(word: string): Action | undefined {
  const [, time, kind, first, second] = /^(\d+)-([a-z]+)-(\d)(?:-(\d))?$/.exec(word) ?? [];
  const at = Number(time);
  const a = Number(first);
  const b = Number(second);
  if (!isWhole(at, RUN_MS_MAX) || a < 1 || a > NODE_COUNT) return undefined;
  if (kind === "kill" || kind === "start")
    return second === undefined ? { at, kind, node: a } : undefined;
  const isLink = a < b && b <= NODE_COUNT;
  return isLink && (kind === "cut" || kind === "heal") ? { at, kind, link: [a, b] } : undefined;
}

function isWhole(value: number, max: number): boolean {
  return Number.isInteger(value) && value >= 0 && value <= max;
}
