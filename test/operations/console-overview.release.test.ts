import { connect } from "@holdfast/client";
import { eventually, type NodeProcess } from "@holdfast/testkit";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { oneNoisyAmong100 } from "../support/noisy-client.ts";
import { isInstalled, requireTool } from "../support/require-tool.ts";
import { repair, sharedCluster } from "../support/shared-cluster.ts";
import { sharedBrowser } from "./open-browser.ts";

const cluster = sharedCluster(() => (isInstalled("chromium") ? { enableFaults: true } : undefined));
const open = sharedBrowser();

function openPage({ client }: NodeProcess, path = "overview"): Promise<Page> {
  return open(client, path);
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
});

test("the tree and an open key continue on another node if their own is frozen", async (context) => {
  requireTool("chromium", context);
  const leader = await cluster().leader();
  const [frozen] = cluster().others(leader) as [NodeProcess];
  await using store = await connect(leader.client, { discover: false });
  await store.put("open", "old");
  const page = await openPage(frozen, `data?key=${btoa("open")}`);
  await page.locator(".history li").waitFor();
  await page.getByRole("link", { name: /^open / }).waitFor();

  frozen.pause();
  context.onTestFinished(() => frozen.resume());
  await store.put("open", "new");
  await store.put("after", "");

  await page.locator("pre.value", { hasText: "new" }).waitFor();
  await page.locator("ins", { hasText: "new" }).waitFor();
  await page.getByRole("link", { name: /^after / }).waitFor();
});

test("an open key is marked as stale while all nodes are frozen", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  await store.put("open", "kept");
  const page = await openPage(await cluster().leader(), `data?key=${btoa("open")}`);
  const warning = page.locator(".details > .stale");
  const resume = (): void => cluster().nodes.forEach((node) => void node.resume());
  await page.locator("pre.value", { hasText: "kept" }).waitFor();

  for (const node of cluster().nodes) node.pause();
  context.onTestFinished(resume);

  await warning.waitFor();
  expect(await page.locator("pre.value").textContent()).toBe("kept");
  resume();
  await warning.waitFor({ state: "detached" });
  await repair(cluster());
});

test("the leader is not behind followers whose reports are newer than its own", async (context) => {
  requireTool("chromium", context);
  const leader = await cluster().leader();
  const [served] = cluster().others(leader) as [NodeProcess];
  await using store = await cluster().connect();
  const page = await openPage(served);
  const behind = page
    .getByRole("row")
    .filter({ hasText: leader.client })
    .locator("[data-label='Entries behind']");
  await behind.getByText("0", { exact: true }).waitFor();

  const report = ({ client }: NodeProcess): string => `http://${client}/console/node*`;
  await page.route(report(leader), () => undefined);
  await page.waitForRequest(report(leader));
  await store.put("moment", "");
  for (let count = 0; count < 2; count++) await page.waitForResponse(report(served));

  expect(await behind.textContent()).toBe("0");
});

test("the event list states its total", async (context) => {
  requireTool("chromium", context);
  const page = await openPage(await cluster().leader());

  await page.getByText(/^10 of \d+ events$/).waitFor();
  await page.getByRole("button", { name: "Show more" }).click();

  await expect.poll(() => page.locator(".events li").count()).toBeGreaterThan(10);
});

test("an event of another day has its date", async (context) => {
  requireTool("chromium", context);
  const page = await openPage(await cluster().leader());
  const time = page.locator(".events time").first();
  const year = new Date((await time.getAttribute("datetime")) ?? "").getFullYear();

  await page.clock.setFixedTime(Date.now() + 3 * 86_400_000);

  await time.getByText(String(year)).waitFor();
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
});

test("the last of three nodes explains why writes wait, and without it the state is unknown", async (context) => {
  requireTool("chromium", context);
  const [first, second, last] = cluster().nodes as [NodeProcess, NodeProcess, NodeProcess];
  await using store = await cluster().connect();
  await store.put("survivor", "copy");
  await repair(cluster());
  await Promise.all([first.kill(), second.kill()]);
  context.onTestFinished(() => repair(cluster()));

  const page = await openPage(last);
  const topology = await openPage(last, "topology");
  const data = await openPage(last, `data?key=${btoa("survivor")}`);

  await untilStated(page, "No quorum. Writes are blocked until 1 more node works.");
  await untilStated(topology, "No leader");
  await topology.getByRole("listitem").filter({ hasText: "became the leader" }).first().waitFor();
  // The events cannot tell when a leader lost its quorum, so there is no view of the past.
  expect(await topology.getByRole("slider").count()).toBe(0);
  await data.locator(".details > .stale", { hasText: "its own copy" }).waitFor();
  await data.locator(".history li", { hasText: "copy" }).waitFor();

  await last.kill();

  await untilStated(topology, "The leader is unknown");
  await untilRole(page, last, "unknown");
  expect(await page.locator(".problem").count()).toBe(0);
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
