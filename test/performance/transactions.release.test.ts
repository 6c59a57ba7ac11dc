import { reportFigure } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster({ nodes: 3 });

test("500 transactions on one key need about 1,000 attempts", async () => {
  await using store = await cluster().connect();
  let attempts = 0;
  const counter = store.collection<number>("counter/");

  await Promise.all(
    Array.from({ length: 500 }, () =>
      counter.update("a", (count = 0) => {
        attempts++;
        return count + 1;
      }),
    ),
  );

  expect(await counter.get("a")).toBe(500);
  reportFigure("attempts", attempts, { below: 1100 });
});
