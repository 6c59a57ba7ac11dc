import { UnrecoverableError } from "holdfast";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { isInstalled, requireTool } from "../support/require-tool.ts";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { answerDialog, sharedBrowser } from "./open-browser.ts";

const HOSTILE = `<img src=x onerror="throw 1">&#?%/\u202e`;

const cluster = sharedCluster(() => (isInstalled("chromium") ? {} : undefined));
const open = sharedBrowser();
const openPage = (path: string): Promise<Page> => open(cluster().node("n1").client, path);
const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

/** Adds a job for each id, and lets it die. */
async function bury(name: string, ids: readonly string[], text = "no"): Promise<void> {
  await using store = await cluster().connect();
  const queue = store.queue(name);
  await Promise.all(ids.map((id) => queue.add({ text }, { id, group: id })));
  const fail = (): never => {
    throw new UnrecoverableError(text);
  };
  await using _worker = queue.work(fail, { concurrency: 64, onError: () => undefined });
  await expect.poll(() => queue.counts(), { timeout: 30_000 }).toMatchObject({ dead: ids.length });
}

test("the page shows counts and dead jobs, with users' text as text, and acts on them", async (context) => {
  requireTool("chromium", context);
  await bury(HOSTILE, [HOSTILE, "second", "x".repeat(255)], HOSTILE);
  await using store = await cluster().connect();
  const queue = store.queue(HOSTILE);
  await queue.add(1, { delayMs: 3_600_000 });
  await store.queue("sms").add(1);
  const page = await openPage("queues");
  await page.getByRole("row", { name: /^sms 1 0 0 0 0 \d+ s$/ }).waitFor();

  await page.getByRole("link", { name: HOSTILE }).click();
  const job = page
    .getByRole("listitem")
    .filter({ has: page.getByRole("heading", { name: HOSTILE }) });
  const [error, payload = ""] = await (
    await job.waitFor().then(() => job.locator("pre"))
  ).allTextContents();
  expect([error, JSON.parse(payload)]).toEqual([
    expect.stringContaining(HOSTILE),
    { text: HOSTILE },
  ]);
  expect(await page.locator("main img").count()).toBe(0);
  await button(page, "Pause").click();
  await page.getByRole("row", { name: /paused/ }).waitFor();
  await job.getByRole("button", { name: "Retry" }).click();
  await page.getByText("1 job was retried.").waitFor();
  await job.waitFor({ state: "detached" });
  await page.setViewportSize({ width: 375, height: 700 });
  expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(375);
  await answerDialog(page, "dismiss", () => button(page, "Delete all").click());
  await answerDialog(page, "accept", () => button(page, "Delete").first().click());
  await page.getByText("1 job was deleted.").waitFor();
  await button(page, "Resume").click();
  await button(page, "Pause").waitFor();

  expect(await queue.counts()).toEqual({ ready: 1, delayed: 1, running: 0, dead: 1 });
});

test("a job is added once, although the response to the first try is lost", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  await store.keyspaces.create("shop");
  const page = await openPage("queues");
  await page.getByLabel("Keyspace").selectOption("shop");
  await page.getByText("There are no queues.").waitFor();
  await page.getByLabel("Queue name or prefix").fill("mail");
  await page.getByRole("link", { name: "Open the queue “mail”" }).click();
  await page.getByText("Add a job").click();
  const add = async (json: string, outcome: RegExp): Promise<void> => {
    if (json !== "") await page.getByLabel("Payload").fill(json);
    await button(page, "Add").click();
    await page.getByText(outcome).waitFor();
  };

  await add("hello", /^Not added: .*not valid JSON/);
  await page.route("**/queue/add", (route) => route.fetch().then(() => route.abort()), {
    times: 1,
  });
  await add('"hello"', /^It is unknown whether it was added/);
  await add("", /^Added the job/);
  await page.setViewportSize({ width: 375, height: 700 });
  expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(375);

  expect(await store.keyspace("shop").queue("mail").counts()).toMatchObject({ ready: 1 });
  expect(await store.queue("mail").counts()).toMatchObject({ ready: 0 });
});

test("many dead jobs come in steps, and are retried together", async (context) => {
  requireTool("chromium", context);
  await bury(
    "many",
    Array.from({ length: 300 }, (_, at) => `job-${at}`),
  );
  const page = await openPage("queues?queue=many");

  for (let shown = 20; shown < 256; shown += 20) {
    await page.getByText(`${shown} of 300 dead jobs`).waitFor();
    await button(page, "Show more").click();
  }
  await button(page, "Next page").click();
  await button(page, "First page").waitFor();
  await answerDialog(page, "accept", () => button(page, "Retry all").click());

  await page.getByText("300 jobs were retried.").waitFor();
  await page.getByRole("row", { name: /^many 300 0 0 0 0/ }).waitFor();
});

test("a reader sees only the queues of its roles, and changes nothing", async (context) => {
  requireTool("chromium", context);
  await bury("app/sms", ["secret-id"]);
  for (const line of [
    "user add root:example",
    "user add reader:example",
    "role add app",
    "role grant-permission app read app/ --prefix",
    "user grant-role reader app",
    "auth enable",
  ]) {
    const options = ["--endpoints", cluster().node("n1").client, "--timeout", "60000"];
    expect(await holdfast([...line.split(" "), ...options])).toMatchObject({ code: 0 });
  }
  const page = await openPage("queues");
  await page.getByRole("textbox", { name: "User", exact: true }).fill("reader");
  await page.getByLabel("Password").fill("example");
  await button(page, "Log in").click();
  await page.getByText("You do not have permission to read all these queues.").waitFor();
  await page.getByLabel("Queue name or prefix").fill("app/");
  await button(page, "Search").click();
  await page.getByRole("link", { name: "app/sms" }).click();

  await button(page, "Retry").click();
  await page.getByText("Not retried: permission denied.").waitFor();
  await button(page, "Pause").click();
  await page.getByText("Not paused: permission denied.").waitFor();
  await button(page, "Log out reader").click();
  await button(page, "Log in").waitFor();

  expect(await page.getByText("secret-id").count()).toBe(0);
  expect(page.url()).toMatch(/#\/queues$/);
});
