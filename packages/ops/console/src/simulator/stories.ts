import { type Action, formatRun, LINKS } from "./actions.ts";

export interface Story {
  readonly title: string;
  /** What to look for. */
  readonly text: string;
  readonly query: string;
}

/** A test checks that each run still happens as its text says. */
export const STORIES: readonly Story[] = [
  {
    title: "The leader dies",
    text: "n3 is the leader and loses power. The others miss its heartbeats, and the first to time out becomes the new leader. Later n3 returns and catches up.",
    query: "seed=186&do=900-kill-3,2000-start-3",
  },
  {
    title: "A minority is cut off",
    text: "The leader n4 and n5 lose contact with the other three. The majority elects a new leader and continues. n4 can commit nothing and steps down. Later it discards the entry that only the minority had.",
    query: partition([4, 5], 321),
  },
  {
    title: "A split vote",
    text: "The leader dies, and two nodes ask for votes in the same term. Neither gets three of five. The timeouts are random, so one of them tries again first and wins.",
    query: "seed=548&do=900-kill-4",
  },
  {
    title: "Three of five die",
    text: "Two nodes are not a majority, so they acknowledge nothing, and nothing can be lost. When a third node returns, writes resume.",
    query: "seed=562&do=900-kill-5,1300-kill-1,1700-kill-4,2600-start-5",
  },
];

/** Cuts some nodes off from the others for a while. */
function partition(minority: readonly number[], seed: number): string {
  const links = LINKS.filter(([a, b]) => minority.includes(a) !== minority.includes(b));
  return formatRun({
    seed,
    actions: [
      ...links.map((link): Action => ({ at: 900, kind: "cut", link })),
      ...links.map((link): Action => ({ at: 2400, kind: "heal", link })),
    ],
  });
}
