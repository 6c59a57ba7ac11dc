import { expect, test } from "vitest";
import { keyspaceShare } from "./shares.ts";

test.each([1, 2, 3, 12, 32])(
  "%i greedy keyspaces each get a minimum, and stay near the pool size",
  (count) => {
    const pool = 768 * 64;
    let used = 0;

    for (let at = 0; at < count; at++) {
      const share = keyspaceShare(pool, used, count);
      expect(share).toBeGreaterThanOrEqual(at === 0 ? (7 / 8) * pool : pool / count / 8);
      used += share;
    }

    expect(used).toBeLessThanOrEqual((9 / 8) * pool);
  },
);
