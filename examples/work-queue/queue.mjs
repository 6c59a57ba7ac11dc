// A work queue with delays and retries. Its keys sort by due time.
import { randomUUID } from "node:crypto";
import { setTimeout } from "node:timers/promises";

const ATTEMPTS_MAX = 10;
const FIRST_RETRY_MS = 500;
const POLL_MS = 200;

const dueIn = (ms) => `queue/${new Date(Date.now() + ms).toISOString()}`;

/** Adds an item if the transaction commits. */
export function enqueue(tx, payload, { delayMs = 0 } = {}) {
  schedule(tx, { id: randomUUID(), payload, attempts: 0 }, delayMs);
}

/**
 * Works on one item at a time. Call it in `lead`. `run` may get an item again after a crash, so it
 * should pass the item's id to other services. The writes of `finish` take effect once.
 */
export async function work({ signal, store }, { run, finish }) {
  while (!signal.aborted) {
    const item = await store.transaction(takeDue);
    if (item === undefined) {
      await setTimeout(POLL_MS, undefined, { signal });
      continue;
    }
    try {
      await run(item, signal);
      await store.transaction(async (tx) => {
        // An earlier commit with an unknown outcome may have finished the item.
        if ((await tx.get(item.key)) === undefined) return;
        tx.delete(item.key);
        await finish(item, tx);
      });
    } catch (error) {
      console.error(`attempt ${item.attempts} of ${item.id} failed: ${error.message}`);
    }
  }
}

/** Schedules the retry before the attempt, so that a crash counts like any other failure. */
async function takeDue(tx) {
  const [entry] = (await tx.range({ from: "queue/", to: dueIn(0) }, { limit: 1 })).entries;
  if (entry === undefined) return undefined;
  const { id, payload, attempts } = entry.json();
  tx.delete(entry.key);
  if (attempts < ATTEMPTS_MAX)
    return schedule(tx, { id, payload, attempts: attempts + 1 }, FIRST_RETRY_MS * 2 ** attempts);
  tx.put(`failed/${id}`, entry.text());
  return undefined;
}

function schedule(tx, item, delayMs) {
  const key = `${dueIn(delayMs)}/${item.id}`;
  tx.put(key, JSON.stringify(item));
  return { ...item, key };
}
