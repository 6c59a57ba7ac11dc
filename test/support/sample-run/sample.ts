import { expect, test } from "vitest";
import { requireTool } from "../require-tool.ts";

test("passes", () => undefined);

test("needs a tool", (context) => requireTool("no-such-tool", context));

test("fails after its cluster has stopped", async () => {
  // Loaded here, so that the other tests start faster.
  const { startCluster } = await import("@holdfast/testkit");
  await using cluster = await startCluster({ nodes: 1 });
  await cluster.node("n1").untilLogged({ event: "start" });

  expect("the store").toBe("wrong");
}, 120_000);
