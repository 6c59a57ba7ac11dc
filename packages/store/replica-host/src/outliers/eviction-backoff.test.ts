import { expect, test } from "vitest";
import { EvictionBackoff } from "./eviction-backoff.ts";

test("an eviction that starts during a review has no negative age", () => {
  const evictions = new EvictionBackoff();
  evictions.tryStart(1_001);

  expect(evictions.toSend(1_000)?.agoMs).toBe(0);
});
