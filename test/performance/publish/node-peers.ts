// The section `node` of the published figures: each store gets its load from its Node client.
import { measureCases } from "../node/measure-node.ts";
import type { PublishedRow } from "./published-row.ts";

/** Row titles, keyed by case name in the `node` benchmark. All figures are calls per second. */
const TITLES: Readonly<Record<string, string>> = {
  hot: "hot key: purchases/s, one Node client",
  "hot-4": "hot key: purchases/s, four Node clients",
  bounded: "hot key with a bounded `add`, one client",
  "bounded-4": "hot key with a bounded `add`, four clients",
  large: "hot key with a value of 10 KB, one client",
  distant: "hot key, four clients that are 20 ms away",
  spread: "purchases of 2,000 items, one client",
  skew: "transfers among 1,000 accounts of skewed popularity, four clients",
  put: "one put at a time, from a cold start",
  locks: "64 uncontended locks",
  "lock-16": "one lock, 16 waiters in four clients",
  "first-list-10k": "a first list of 10,000 keys",
  "list-10k": "a repeated list of 10,000 keys",
  "first-list-200k": "a first list of 200,000 keys",
  "list-200k": "a repeated list of 200,000 keys",
};

/** @throws Error if a call of any store fails. */
export async function measureNodePeers(rounds: number): Promise<readonly PublishedRow[]> {
  const flags = { only: Object.keys(TITLES), rounds: String(rounds) };
  const measured = [...(await measureCases(flags, ["holdfast"]))];
  return Object.entries(TITLES).map(([name, title]) => {
    const [, contenders = []] = measured.find(([one]) => one.name === name) ?? [];
    const rates = contenders.map(({ name: store, turns }): [string, readonly number[]] => {
      if (turns.some(({ failed }) => failed > 0))
        throw new Error(`calls of ${store} failed in "${title}": repeat the section`);
      return [store, turns.map(({ rate }) => rate)];
    });
    const { holdfast = [], etcd, ...peers } = Object.fromEntries(rates);
    return { title, measured: holdfast, ...(etcd && { against: etcd }), peers };
  });
}
