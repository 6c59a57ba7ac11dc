import { eventually, type TemporaryDirectory, temporaryDirectory } from "@holdfast/testkit";
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { writeClusterFile } from "../cli/cluster-file.ts";
import { isInstalled, requireTool } from "../support/require-tool.ts";
import { RunningCommand } from "../support/run-command.ts";
import { openBrowser, openConsole } from "./open-browser.ts";

/** A new leader is there after a fraction of a second. The rest is for busy machines. */
const WITHIN_MS = 30_000;
/** The file for the picture in the README. `npm run docs:screenshot` sets it. */
const SCREENSHOT = process.env["SCREENSHOT"];

// Chromium draws without a graphics card, which takes long on a busy machine.
vi.setConfig({ testTimeout: 180_000 });

const errors: string[] = [];
let directory: TemporaryDirectory | undefined;
let up: RunningCommand | undefined;
let browser: Browser | undefined;
let client = "";

beforeAll(async () => {
  if (!isInstalled("chromium")) return;
  browser = await openBrowser();
  directory = await temporaryDirectory();
  const { path, config } = await writeClusterFile(directory.path, { nodes: 3 });
  client = config.nodes[0]?.client ?? "";
  up = new RunningCommand(["up", path, "--enable-faults"]);
  await up.prints(/Ctrl-C/);
});
afterAll(async () => {
  await browser?.close();
  await up?.[Symbol.asyncDispose]();
  await directory?.remove();
  expect(errors).toEqual([]);
});

async function open(path: string): Promise<Page> {
  if (browser === undefined) throw new Error("there is no browser");
  const page = await openConsole(browser, { client, path }, errors);
  page.setDefaultTimeout(WITHIN_MS);
  return page;
}

async function acknowledgedOn(page: Page): Promise<number> {
  return Number((await page.locator(".acknowledged").textContent())?.replaceAll(",", ""));
}

test("in the simulator, a user kills the leader, and the link repeats it", async (context) => {
  requireTool("chromium", context);
  const page = await open("simulator?seed=186");
  const goTo = (where: Page, ms: number) => where.getByLabel("Timeline position").fill(`${ms}`);
  const happened = (where: Page, text: RegExp) =>
    where.getByRole("listitem").filter({ hasText: text });
  await goTo(page, 900);
  await page.getByRole("status").getByText("n3 leads").waitFor();

  await page.getByRole("button", { name: /^n3, leader/ }).click();
  await page.getByRole("button", { name: /^Link between n1 and n2/ }).press("Enter");

  await goTo(page, 1_800);
  await happened(page, /leads term 2/).waitFor();
  await page.getByText("Acknowledged writes lost: 0").waitFor();
  const repeated = await open(page.url().replace(/^.*#\//, ""));
  for (const ms of [900, 1_800]) await goTo(repeated, ms);
  for (const text of [/cut the power of n3/, /cut the link n1–n2/, /leads term 2/]) {
    const expected = await happened(page, text).textContent();
    expect(await happened(repeated, text).textContent()).toBe(expected);
  }
  await Promise.all([page.close(), repeated.close()]);
});

test("the simulator plays no run for an invalid link", async (context) => {
  requireTool("chromium", context);
  const page = await open("simulator?seed=186&do=900-ki");

  await page.getByText("This link is not valid").waitFor();

  expect(await page.getByLabel("Timeline position").count()).toBe(0);
  await page.getByRole("link", { name: "Start a new run" }).click();
  await page.getByLabel("Timeline position").waitFor();
  await page.close();
});

test("the chaos lab has its buttons if it opens while the serving node is paused", async (context) => {
  requireTool("chromium", context);
  const page = await open("chaos-lab");
  const served = page.getByRole("article").filter({ hasText: "n1" });
  await served.getByRole("button", { name: "Pause" }).click();

  await page.getByRole("link", { name: "Topology" }).click();
  await page.getByRole("heading", { name: "What happened" }).waitFor();
  await page.getByRole("link", { name: "Chaos lab" }).click();

  await served.getByRole("button", { name: "Bring it back" }).click();
  await served.getByRole("button", { name: "Kill" }).waitFor();
  await page.getByRole("heading", { name: /^Healthy/ }).waitFor();
  await page.close();
});

test("the load starts on a page that is not a secure context", async (context) => {
  requireTool("chromium", context);
  const page = await open("chaos-lab");
  // Without TLS, a browser has this function only on loopback addresses.
  await page.evaluate("delete Crypto.prototype.randomUUID");

  await page.getByRole("button", { name: "Start the load" }).click();

  await page.getByText(/^[1-9]\d* writes read back/).waitFor();
  await page.close();
});

test("in the chaos lab, the keyboard kills the leader and brings it back", async (context) => {
  requireTool("chromium", context);
  const page = await open("chaos-lab");
  await page.setViewportSize({ width: 1100, height: 700 });
  const healthy = page.getByRole("heading", { name: /^Healthy/ });
  const focused = page.locator(":focus");
  const untilWritten = async (more: number): Promise<void> => {
    const count = (await acknowledgedOn(page)) + more;
    await eventually(async () => (await acknowledgedOn(page)) >= count, { within: 3 * WITHIN_MS });
  };
  // The picture needs a chart that is full.
  const writes = SCREENSHOT === undefined ? 10 : 380;
  await healthy.waitFor();
  await page.getByRole("button", { name: "Start the load" }).press("Enter");
  await page.getByRole("button", { name: "Stop the load" }).and(focused).waitFor();
  await untilWritten(writes);

  const leader = page.getByRole("article").filter({ hasText: "leader" });
  await leader.getByRole("button", { name: "Kill" }).press("Enter");
  await page.getByRole("button", { name: "Bring it back" }).and(focused).waitFor();
  await untilWritten(writes);
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: "Kill" }).and(focused).waitFor();
  await healthy.waitFor();
  await untilWritten(writes);

  await page.getByText("Acknowledged writes lost: 0").waitFor();
  await focused.blur();
  await page.screenshot(SCREENSHOT === undefined ? {} : { path: SCREENSHOT });
  await page.getByRole("button", { name: "Stop the load" }).click();
  await page.getByRole("button", { name: "Start again" }).waitFor();
  await page.close();
});

test("in the chaos lab, two of three nodes die, and no acknowledged write is lost", async (context) => {
  requireTool("chromium", context);
  const page = await open("chaos-lab");
  const cardOf = (name = "") => page.getByRole("article").filter({ hasText: name });
  const leaders = page.getByRole("article").filter({ hasText: "leader" });
  const nameOf = async (card: Locator) =>
    (await card.getByRole("heading").textContent())?.slice(0, 2);
  await page.getByRole("button", { name: "Start the load" }).click();
  await page.getByText(/^\d+ writes read back/).waitFor();
  const first = await nameOf(leaders);

  await leaders.getByRole("button", { name: "Kill" }).click();

  await cardOf(first).getByText("down").waitFor();
  const second = await eventually(
    async () => ((await leaders.count()) === 1 ? nameOf(leaders) : undefined),
    { within: WITHIN_MS, what: "a new leader" },
  );
  expect(second).not.toBe(first);

  await leaders.getByRole("button", { name: "Kill" }).click();
  await page.getByRole("heading", { name: /^No quorum/ }).waitFor();
  const acknowledged = () => acknowledgedOn(page);
  const before = await acknowledged();
  await cardOf(second).getByRole("button", { name: "Bring it back" }).click();
  await eventually(async () => (await acknowledged()) > before + 20, { within: WITHIN_MS });

  await page.getByRole("button", { name: "Stop the load" }).click();
  // The last writes end after the click.
  const readBack = page.getByText(/^[\d,]+ writes read back/);
  const isComplete = async () =>
    Number.parseInt((await readBack.textContent())?.replaceAll(",", "") ?? "", 10) ===
    (await acknowledged());
  await eventually(isComplete, { within: WITHIN_MS, what: "the last check" });
  await page.getByText("Acknowledged writes lost: 0").waitFor();
  await page.close();
});
