import type { Holdfast } from "holdfast";
import { expect } from "vitest";

// biome-ignore lint/suspicious/noExplicitAny: the functions handle values of many schemas
export type Any = any;
export type Change = (current: Any) => unknown;

/** Returns the stored text afterwards, or the path of the failure, which must change nothing. */
export async function updatedIn(
  store: Holdfast,
  schema: Any,
  stored: string | object,
  change: Change,
) {
  const text = typeof stored === "string" ? stored : JSON.stringify(stored);
  await store.put("k", text);
  const failure = await store
    .collection("", schema)
    .update("k", change)
    .then(
      () => undefined,
      (error) => error,
    );
  const after = (await store.get("k"))?.text() as string;
  if (failure === undefined) return after;
  if (failure.code !== "INVALID_VALUE") throw failure;
  expect(after).toBe(text);
  return { failsAt: failure.issues[0].path?.join(".") ?? "" };
}
