import { startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { requireTool } from "../support/require-tool.ts";
import { fillForSnapshot, SLOW_SNAPSHOTS } from "../support/slow-snapshot.ts";
import { openBrowser, openConsole } from "./open-browser.ts";

const PROGRESS = /Receiving a snapshot of default from n\d.* of 1\d\.\d MiB, .*iB\/s, \d+ s left/;

test("the overview and the topology show the snapshot that a wiped node receives", async (context) => {
  requireTool("chromium", context);
  await using cluster = await startCluster({ limits: SLOW_SNAPSHOTS });
  await using store = await cluster.connect();
  await fillForSnapshot(store, 15);
  await using browser = await openBrowser();
  const errors: string[] = [];
  const [{ client }, n3] = [cluster.node("n1"), cluster.node("n3")];
  const overview = await openConsole(browser, { client, path: "overview" }, errors);
  const topology = await openConsole(browser, { client, path: "topology" }, errors);

  await n3.kill();
  await n3.wipe();
  await n3.start();

  const row = overview.getByRole("row").filter({ hasText: n3.client });
  const card = topology.getByRole("article").filter({ hasText: n3.client });
  await row.getByText(PROGRESS).waitFor();
  await card.getByText(PROGRESS).waitFor();
  await overview.getByRole("heading", { name: /^n3 is receiving a snapshot from n\d$/ }).waitFor();
  expect(await overview.locator(".problem").count()).toBe(1);
  expect(await row.count()).toBe(1);
  expect(await overview.locator(".legend li", { hasText: "n3" }).count()).toBe(1);
  const share = Number(await row.getByRole("progressbar").getAttribute("value"));
  expect(share).toBeGreaterThan(0);
  expect(share).toBeLessThan(1);
  await overview.getByText(/Receiving a snapshot/).waitFor({ state: "detached" });
  expect(errors).toEqual([]);
});
