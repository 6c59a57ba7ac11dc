import { connect } from "@holdfast/client";
import { type NodeProcess, startCluster } from "@holdfast/testkit";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { isInstalled, requireTool } from "../support/require-tool.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { openBrowser, openConsole } from "./open-browser.ts";

const QUOTA_BYTES = 256 * 1024 * 1024;

const cluster = sharedCluster(() =>
  isInstalled("chromium") ? { nodes: 1, limits: { quotaBytes: QUOTA_BYTES } } : undefined,
);
const errors: string[] = [];

let browser: Browser | undefined;
beforeAll(async () => {
  if (isInstalled("chromium")) browser = await openBrowser();
});
afterAll(async () => {
  await browser?.close();
  expect(errors).toEqual([]);
});

function openData(path: string): Promise<Page> {
  if (browser === undefined) throw new Error("there is no browser");
  const [{ client }] = cluster().nodes as [NodeProcess];
  return openConsole(browser, { client, path }, errors);
}

test("finds a key by its prefix, shows its history, and follows its changes", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  await store.put("orders/1", '{"amount":5}');
  await store.put("orders/1", '{"amount":7}');
  await store.put("other", "x");
  const page = await openData("data");

  await page.getByRole("searchbox").fill("orders/");
  await page.keyboard.press("Enter");
  await page.getByText("1 key", { exact: true }).waitFor();
  await page.getByRole("link", { name: "orders/1" }).click();

  await page.locator("pre.value", { hasText: '"amount": 7' }).waitFor();
  await page.locator("ins", { hasText: "7" }).waitFor();
  await store.delete("orders/1");
  await page.getByText("This key does not exist.").waitFor();
  await page.close();
});

test("saves a value only if nobody has changed it meanwhile", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  await store.put("limit", "1");
  const page = await openData(`data?key=${btoa("limit")}`);
  await page.getByRole("button", { name: "Edit" }).click();
  await page.getByRole("textbox", { name: "Value" }).fill("2");

  await store.put("limit", "3");
  await page.locator("ins", { hasText: "3" }).waitFor();
  await page.getByRole("button", { name: "Save" }).click();

  await page.getByText("Not saved: the key has changed").waitFor();
  expect((await store.get("limit"))?.text()).toBe("3");
  await page.getByRole("button", { name: "Save" }).click();
  await page.locator("pre.value", { hasText: "2" }).waitFor();
  expect((await store.get("limit"))?.text()).toBe("2");
  await page.close();
});

test("the keyboard keeps its place while a user edits a key", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  await store.put("color", "red");
  const page = await openData("data");
  const focused = page.locator(":focus");
  const edit = page.getByRole("button", { name: "Edit" });
  const editor = page.getByRole("textbox", { name: "Value" });

  await page.getByRole("link", { name: "color" }).press("Enter");
  await page.getByRole("heading", { name: "color" }).and(focused).waitFor();
  await edit.press("Enter");
  await editor.and(focused).waitFor();
  await editor.fill("blue");
  await page.getByRole("button", { name: "Save" }).press("Enter");

  await edit.and(focused).waitFor();
  await page.locator("pre.value", { hasText: "blue" }).waitFor();
  await page.getByRole("link", { name: "Close" }).press("Enter");
  await page.getByRole("link", { name: "color" }).and(focused).waitFor();
  await page.close();
});

test("the link of a key keeps the focus when the key changes", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  await store.put("focused/a", "1");
  const page = await openData("data?prefix=focused/");
  const link = page.getByRole("link", { name: "focused/a" });
  await link.focus();

  await store.put("focused/a", "2");
  await store.put("focused/b", "1");
  await page.getByRole("link", { name: "focused/b" }).waitFor();

  expect(await link.and(page.locator(":focus")).count()).toBe(1);
  await page.close();
});

test("100,000 keys in one folder hide no other, and the keyboard reaches a key", {
  timeout: 120_000,
}, async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect({ callTimeoutMs: 60_000 });
  for (let first = 0; first < 100_000; first += 5_000) {
    const keys = Array.from({ length: 5_000 }, (_, at) => `bulk/${100_000 + first + at}`);
    await Promise.all(keys.map((key) => store.put(key, "123456789")));
  }
  await store.put("shop/carts/7", "tea");
  const page = await openData("data");
  const folder = (name: string) => page.getByRole("button", { name });
  const focused = page.locator(":focus");

  await folder("bulk/")
    .filter({ hasText: "100,000" })
    .filter({ hasText: "1.9 MiB" })
    .press("Enter");
  await page.getByText("99,900").waitFor();
  expect(await page.getByRole("link", { name: /^1\d{5}/ }).count()).toBe(100);
  await page.getByRole("button", { name: "Show more" }).press("Enter");
  await page.getByText("99,000").waitFor();
  expect(await focused.textContent()).toContain("100099");
  await folder("bulk/").press("Space");
  await folder("shop/").press("Enter");
  await folder("carts/").waitFor();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  const cart = page.getByRole("link", { name: /^7 / });
  await cart.waitFor();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");

  await page.locator("pre.value", { hasText: "tea" }).waitFor();
  await page.getByRole("link", { name: "Close" }).press("Enter");
  await cart.and(focused).waitFor();
  await store.put("shop/carts/10", "a larger value");
  await page.getByRole("link", { name: /^10 / }).waitFor();
  expect(await cart.and(focused).count()).toBe(1);
  await page.close();
  await store.delete({ prefix: "bulk/" }, { atomic: false });
});

test("the tree leads to a key that is longer than any prefix", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  await store.put("€".repeat(400), "under a long key");
  const page = await openData("data");

  await page
    .locator(".tree")
    .getByRole("link", { name: /^€€€|^\\xe2/ })
    .click();
  await page.locator(".tree").waitFor({ state: "detached" });
  await page.getByRole("link", { name: /^€€€/ }).click();

  await page.locator("pre.value", { hasText: "under a long key" }).waitFor();
  await page.close();
});

test("the tree continues on another node if its own is paused", async (context) => {
  requireTool("chromium", context);
  await using three = await startCluster();
  const leader = await three.leader();
  const paused = three.nodes.find((node) => node !== leader) as NodeProcess;
  await using store = await connect(leader.client, { discover: false });
  await store.put("before", "v");
  const page = await openConsole(browser as Browser, { client: paused.client, path: "data" }, []);
  await page.getByRole("link", { name: /^before / }).waitFor();

  paused.pause();
  try {
    await store.put("after", "v");
    await page.getByRole("link", { name: /^after / }).waitFor({ timeout: 30_000 });
  } finally {
    paused.resume();
    await page.close();
  }
}, 60_000);

test("the overview shows the quota use, and leads to the folders", async (context) => {
  requireTool("chromium", context);
  const page = await openData("overview");
  const meter = page.getByRole("meter");

  await expect.poll(async () => Number(await meter.getAttribute("value"))).toBeGreaterThan(0);
  expect(Number(await meter.getAttribute("max"))).toBe(QUOTA_BYTES);
  await page.locator(".quota").getByRole("link").click();

  await page.locator(".tree").waitFor({ state: "attached" });
  await page.close();
});

test("shows who holds a lock, and who waits for it", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  const first = await store.campaign("primary", "host-7");
  await using second = await cluster().connect();
  const next = second.campaign("primary", "host-8");
  const page = await openData("data?kind=locks");
  const row = page.getByRole("row").filter({ hasText: "primary" });
  const cell = (at: number) => row.getByRole("cell").nth(at);

  await cell(0).getByText("host-7").waitFor();
  await cell(2).getByText("host-8").waitFor();
  await first.resign();

  await cell(0).getByText("host-8").waitFor();
  await cell(2).getByText("nobody").waitFor();
  await (await next).resign();
  await page.getByText("No locks are held").waitFor();
  await page.close();
});

test("a secured cluster shows nothing before the login", async (context) => {
  requireTool("chromium", context);
  const [{ client }] = cluster().nodes as [NodeProcess];
  const request = async (path: string, body: object): Promise<void> => {
    const response = await fetch(`http://${client}/v3/auth/${path}`, {
      method: "POST",
      body: JSON.stringify(body),
    });
    expect(response.status).toBe(200);
  };
  await request("user/add", { name: "root", password: "secret" });
  await request("user/grant", { user: "root", role: "root" });
  await request("enable", {});
  const page = await openData("data");

  await page.getByRole("textbox", { name: "User" }).fill("root");
  expect(await page.getByText("limit").count()).toBe(0);
  await page.getByLabel("Password").fill("wrong");
  await page.getByRole("button", { name: "Log in" }).click();
  await page.getByRole("alert").waitFor();
  await page.getByLabel("Password").fill("secret");
  await page.getByRole("button", { name: "Log in" }).click();

  await page.getByRole("link", { name: "limit" }).waitFor();
  await using store = await connect(client, { user: "root", password: "secret" });
  expect((await store.get("limit"))?.text()).toBe("2");
  await page.close();
});
