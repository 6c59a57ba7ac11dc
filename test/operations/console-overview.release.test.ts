import { eventually, type NodeProcess } from "@holdfast/testkit";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { oneNoisyAmong100 } from "../support/noisy-client.ts";
import { isInstalled, requireTool } from "../support/require-tool.ts";
import { repair, sharedCluster } from "../support/shared-cluster.ts";
import { openBrowser, openConsole } from "./open-browser.ts";

const cluster = sharedCluster(() => (isInstalled("chromium") ? { enableFaults: true } : undefined));
const errors: string[] = [];

let browser: Browser | undefined;
beforeAll(async () => {
  if (isInstalled("chromium")) browser = await openBrowser();
});
afterAll(async () => {
  await browser?.close();
  expect(errors).toEqual([]);
});

function openPage({ client }: NodeProcess, path = "overview"): Promise<Page> {
  if (browser === undefined) throw new Error("there is no browser");
  return openConsole(browser, { client, path }, errors);
}

/** Waits for the sentence about the cluster state. */
function untilStated(page: Page, sentence: string): Promise<void> {
  return page.getByRole("heading", { name: sentence, exact: true }).waitFor();
}

function untilRole(page: Page, { id }: NodeProcess, role: string): Promise<void> {
  const row = page.getByRole("row").filter({ hasText: id });
  return row.getByText(role, { exact: true }).waitFor();
}

/** Waits until the page shows the leader, which may change at any time on a busy machine. */
async function untilLeaderShown(page: Page): Promise<NodeProcess> {
  return eventually(
    async () => {
      const leader = await cluster().leader();
      const shown = await page.getByRole("row").filter({ hasText: "leader" }).allTextContents();
      return shown.length === 1 && shown[0]?.includes(leader.id) === true ? leader : undefined;
    },
    { within: 20_000, what: "the leader in the table" },
  );
}

test("shows the leader, and the next one after its death", async (context) => {
  requireTool("chromium", context);
  const [served] = cluster().others(await cluster().leader()) as [NodeProcess];
  const page = await openPage(served);
  await untilStated(page, "Healthy. Tolerates 1 node failure.");
  const leader = await untilLeaderShown(page);

  await leader.kill();

  await untilRole(page, leader, "down");
  expect(await untilLeaderShown(page)).not.toBe(leader);
  await untilStated(page, "Degraded. Cannot tolerate another failure.");
  await page.getByText(`${leader.id} is down`).waitFor();
  await page.getByRole("listitem").filter({ hasText: "became the leader" }).first().waitFor();
  await repair(cluster());
  await untilStated(page, "Healthy. Tolerates 1 node failure.");
  await page.close();
});

test("the legend shows no old value for a node that is down", async (context) => {
  requireTool("chromium", context);
  const [served, other] = cluster().others(await cluster().leader()) as [NodeProcess, NodeProcess];
  const page = await openPage(served);
  const chart = page.getByRole("figure").filter({ hasText: "Event-loop delay" });
  const value = chart.getByRole("listitem").filter({ hasText: other.id });
  await value.getByText(/^[\d.]+ m?s$/).waitFor();

  await other.kill();

  await value.getByText("–").waitFor();
  await repair(cluster());
  await page.close();
});

test("names the noisy client among 100", async (context) => {
  requireTool("chromium", context);
  // The noisy client uses the first node.
  const page = await openPage(cluster().nodes.at(-1) as NodeProcess);
  await using load = await oneNoisyAmong100(cluster());
  const first = page.locator("[aria-labelledby=top-clients] tbody tr").first();
  await first.filter({ hasText: "quiet-" }).waitFor();

  load.makeNoise();

  await first.filter({ hasText: /^noisy.*127\.0\.0\.1/ }).waitFor({ timeout: 10_000 });
  await page.close();
});

test("the topology shows who led before", async (context) => {
  requireTool("chromium", context);
  const former = await cluster().leader();
  const [served] = cluster().others(former) as [NodeProcess];
  const second = Math.floor(Date.now() / 1_000);
  await eventually(async () => Date.now() >= (second + 1) * 1_000, { within: 2_000 });
  await former.kill();
  await eventually(async () => (await cluster().leader()) !== former, { within: 20_000 });
  await repair(cluster());
  const page = await openPage(served, "topology");

  await page.getByLabel("Moment").fill(`${second}`);

  await page
    .getByRole("heading", { name: new RegExp(`^${former.id} was the leader at`) })
    .waitFor();
  await page.getByRole("button", { name: "Back to now" }).click();
  await page.getByRole("heading", { name: /leads$/ }).waitFor();
  await page.close();
});

test("continues with another node when the one that served it dies", async (context) => {
  requireTool("chromium", context);
  const [served] = cluster().nodes as [NodeProcess];
  const page = await openPage(served);
  await untilStated(page, "Healthy. Tolerates 1 node failure.");

  await served.kill();

  await untilRole(page, served, "down");
  expect(await untilLeaderShown(page)).not.toBe(served);
  for (const [name, heading] of [
    ["Topology", "What happened"],
    ["Data", "Data"],
    ["Simulator", "Break it yourself"],
  ] as const) {
    await page.getByRole("link", { name }).click();
    await page.getByRole("heading", { name: heading }).waitFor();
  }
  await repair(cluster());
  await page.close();
});

test("the last of three nodes explains why writes wait", async (context) => {
  requireTool("chromium", context);
  const [first, second, last] = cluster().nodes as [NodeProcess, NodeProcess, NodeProcess];
  await Promise.all([first.kill(), second.kill()]);

  const page = await openPage(last);

  await untilStated(page, "No quorum. Writes are blocked until 1 more node works.");
  await repair(cluster());
  await page.close();
});

test("names a degraded node and the root cause", { timeout: 120_000 }, async (context) => {
  requireTool("chromium", context);
  await repair(cluster());
  const leader = await cluster().leader();
  const [sick] = cluster().others(leader) as [NodeProcess];
  const page = await openPage(leader);
  await using store = await cluster().connect();

  await sick.injectFaults({ disk: { stalled: true } });
  context.onTestFinished(() => sick.endFaults());
  await store.put("degraded", "1");

  await page.getByRole("heading", { name: `${sick.id} is degraded: slow disk` }).waitFor();
  expect(await page.locator(".problem").count()).toBe(1);
});
