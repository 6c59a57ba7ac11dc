import type { NodeProcess } from "@holdfast/testkit";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { isInstalled, requireTool } from "../support/require-tool.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { answerDialog, duplicateTab, sharedBrowser } from "./open-browser.ts";

const QUOTA_BYTES = 256 * 1024 * 1024;

const cluster = sharedCluster(() =>
  isInstalled("chromium") ? { nodes: 1, limits: { quotaBytes: QUOTA_BYTES } } : undefined,
);
const open = sharedBrowser();

function openData(path: string): Promise<Page> {
  const [{ client }] = cluster().nodes as [NodeProcess];
  return open(client, path);
}

/** Opens the editor of a key, and types a new value. */
async function startEditing(key: string, text: string): Promise<Page> {
  const page = await openData(`data?key=${btoa(key)}`);
  await page.getByRole("button", { name: "Edit" }).click();
  await page.getByRole("textbox", { name: "Value" }).fill(text);
  return page;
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
});

test("Save never overwrites the change of someone else, however often it is pressed", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  await store.put("limit", "1");
  const page = await startEditing("limit", "2");
  await store.put("limit", "3");
  await page.locator("ins", { hasText: "3" }).waitFor();

  for (let press = 0; press < 2; press++) {
    const request = page.waitForResponse("**/v3/kv/*");
    await page.getByRole("button", { name: "Save" }).press("Enter");
    await request;
    await page.getByText("Not saved: the key has changed").waitFor();
  }

  expect((await store.get("limit"))?.text()).toBe("3");
  await page.locator(".conflict pre", { hasText: "3" }).waitFor();
  await page.getByRole("button", { name: "Overwrite" }).click();
  await page.getByRole("button", { name: "Edit" }).waitFor();
  expect((await store.get("limit"))?.text()).toBe("2");
});

test("a save without a response is unknown until the key shows it", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  await store.put("lossy", "1");
  const page = await startEditing("lossy", "2");
  const save = page.getByRole("button", { name: "Save" });

  await page.route("**/v3/kv/txn", (route) => route.abort());
  await save.click();
  await page.getByText("It is unknown whether the key was saved").waitFor();
  await page.route("**/v3/kv/txn", (route) => route.fetch().then(() => route.abort()));
  await save.click();

  await page.getByRole("button", { name: "Edit" }).waitFor();
  expect(await page.getByRole("alert").count()).toBe(0);
  expect(await store.get("lossy")).toMatchObject({ version: 2 });
});

test("a draft is discarded only after a question", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  await store.put("drafted", "old");
  const page = await startEditing("drafted", "new");
  const url = page.url();
  const editor = page.getByRole("textbox", { name: "Value" });

  for (const leave of [
    () => page.getByRole("button", { name: "Cancel" }).click(),
    () => page.getByRole("link", { name: "Close" }).click(),
    () => page.getByRole("link", { name: "Topology" }).click(),
    () => page.evaluate("location.reload()"),
  ]) {
    await answerDialog(page, "dismiss", leave);
    await page.waitForURL(url);
    expect(await editor.inputValue()).toBe("new");
  }

  await answerDialog(page, "accept", () => page.getByRole("link", { name: "Close" }).click());
  await editor.waitFor({ state: "detached" });
});

test("deletes a key, also a binary one, only after a question", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  await store.put("binary", Uint8Array.of(0, 0xff));
  const page = await openData(`data?key=${btoa("binary")}`);
  const remove = () => page.getByRole("button", { name: "Delete the key" }).click();

  await answerDialog(page, "dismiss", remove);
  expect(await store.get("binary")).toBeDefined();
  await answerDialog(page, "accept", remove);

  await page.getByText("This key does not exist.").waitFor();
  expect(await store.get("binary")).toBeUndefined();
});

test("the history has the value that a compaction has kept, and short-lived ones", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  await store.put("settled", "A");
  await store.compact((await store.put("later", "")).revision);
  const page = await openData(`data?key=${btoa("settled")}`);
  const changes = () => page.locator(".history li > :not(small)").allTextContents();
  await expect.poll(changes).toEqual(["A"]);

  await store.put("settled", "B");
  await store.delete("settled");
  await expect.poll(changes).toEqual(["deleted", "AB", "A"]);
  await store.put("settled", "C");
  await store.delete("settled");

  await expect.poll(changes).toEqual(["deleted", "C", "deleted", "AB", "A"]);
});

test("the history tells apart values that it shows alike", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  // In MessagePack, these are [nil] and [NaN]. JSON shows both as [null].
  await store.put("alike", Uint8Array.of(0x91, 0xc0));
  await store.put("alike", Uint8Array.of(0x91, 0xca, 0x7f, 0xc0, 0, 0));
  const page = await openData(`data?key=${btoa("alike")}`);
  const newest = page.locator(".history li").first();

  expect(await newest.textContent()).not.toContain("the same value");
});

test("seven tabs show the same key", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  await store.put("popular", "first");
  let tab = await openData(`data?key=${btoa("popular")}`);

  for (let count = 1; count < 7; count++) {
    await tab.locator(".history li").waitFor();
    tab = await duplicateTab(tab);
  }

  await store.put("popular", "last");
  await tab.locator("pre.value", { hasText: "last" }).waitFor();
});

test("the URL has the open folders, and a mistyped key in it is reported", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  await store.put("outer/inner/leaf", "");
  const page = await openData("data?key=%25zz");
  await page.getByText("This link is not valid").waitFor();
  await page.getByRole("button", { name: "outer/" }).click();
  await page.getByRole("button", { name: "inner/" }).click();

  await page.reload();

  await page.getByRole("link", { name: /^leaf / }).waitFor();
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
});

test("the overview shows the quota use, and leads to the folders", async (context) => {
  requireTool("chromium", context);
  const page = await openData("overview");
  const meter = page.getByRole("meter");

  await expect.poll(async () => Number(await meter.getAttribute("value"))).toBeGreaterThan(0);
  expect(Number(await meter.getAttribute("max"))).toBe(QUOTA_BYTES);
  await page.locator(".quota").getByRole("link").click();

  await page.locator(".tree").waitFor({ state: "attached" });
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
});

test("data and other locks below the name of a lock neither hold it nor wait for it", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  await store.put("accounts/ann", "a balance");
  await using _nested = await store.campaign("accounts/ben", "host-1");
  await using _outer = await store.campaign("accounts", "host-2");
  await store.put("accounts/cem", "a balance", { ttlSeconds: 5 });
  const page = await openData("data?kind=locks");
  const row = page.getByRole("row", { name: /^accounts / });
  await row.waitFor();

  const [holder, , waiting] = await row.getByRole("cell").allTextContents();

  expect({ holder, waiting }).toEqual({ holder: "host-2", waiting: "nobody" });
  const keys = Array.from({ length: 5_000 }, (_, at) => `accounts/data/${at}`);
  await Promise.all(keys.map((key) => store.put(key, "")));
  await row.getByText("unknown: more than 5,000 keys").waitFor();
  for (const data of [{ prefix: "accounts/data/" }, "accounts/cem"]) await store.delete(data);
});

test("a client of etcd waits for any older key below the name of its lock", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  await store.put("blocked/by", "old data");
  await using lease = await store.lease({ ttlSeconds: 60 });
  await store.put(`blocked/${lease.id.toString(16)}`, "host-3", { lease: lease.id });
  const page = await openData("data?kind=locks");
  const row = page.getByRole("row", { name: /^blocked / });
  await row.waitFor();

  const [holder, , waiting] = await row.getByRole("cell").allTextContents();

  expect({ holder, waiting }).toEqual({ holder: "old data", waiting: "host-3" });
});

test("one request reads the values of all clients of a lock", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  await using held = new AsyncDisposableStack();
  for (const host of ["a", "b", "c", "d"]) {
    const { id } = held.use(await store.lease({ ttlSeconds: 60 }));
    await store.put(`busy/${id.toString(16)}`, host, { lease: id });
  }
  const page = await openData("data?kind=locks");
  const requests: string[] = [];
  page.on("request", (request) => requests.push(new URL(request.url()).pathname));
  const nextRefresh = () => page.waitForRequest("**/v3/lease/leases");

  await nextRefresh();
  const start = requests.length;
  await nextRefresh();

  const reads = requests.slice(start).filter((path) => path.startsWith("/v3/kv/"));
  expect(reads).toEqual(["/v3/kv/range", "/v3/kv/txn"]);
  const row = page.getByRole("row", { name: /^busy / });
  expect(await row.getByRole("link").allTextContents()).toEqual(["a", "b", "c", "d"]);
});

test("finds the locks of clients that write the lease id padded, in decimal or unsigned", async (context) => {
  requireTool("chromium", context);
  const [{ client }] = cluster().nodes as [NodeProcess];
  const post = async (path: string, request: object): Promise<void> => {
    const init = { method: "POST", body: JSON.stringify(request) };
    expect((await fetch(`http://${client}/v3/${path}`, init)).status).toBe(200);
  };
  const leases = { "padded/00ff": "255", "decimal/256": "256", "unsigned/fffffffffffffffe": "-2" };
  for (const [key, ID] of Object.entries({ ...leases, "101": "257", "plain/102": "258" })) {
    await post("lease/grant", { ID, TTL: 60 });
    context.onTestFinished(() => post("lease/revoke", { ID }));
    await post("kv/put", { key: btoa(key), lease: ID });
  }

  const names = (await openData("data?kind=locks")).getByRole("rowheader");

  await names.first().waitFor();
  expect(await names.allTextContents()).toEqual(["decimal", "padded", "plain", "unsigned"]);
});

test("lists of locks, leases and their keys state their totals, and can show the rest", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect();
  await using held = new AsyncDisposableStack();
  const names = Array.from({ length: 60 }, (_, at) => `${100 + at}`);
  for (const name of names) held.use(await store.lock(`job-${name}`));
  const page = await openData("data?kind=locks");
  const showRest = (total: RegExp) =>
    page.locator(".list-total", { hasText: total }).getByRole("button").click();

  await showRest(/^50 of 60 locks/);
  await page.getByText("job-159").waitFor();
  await page.getByRole("link", { name: "Leases" }).click();
  await showRest(/^50 of 6\d leases/);
  const lease = held.use(await store.lease({ ttlSeconds: 60 }));
  await Promise.all(names.map((name) => store.put(`leased/${name}`, "", { lease: lease.id })));
  await showRest(/^50 of 60 keys/);

  await expect.poll(() => page.getByRole("link", { name: /^leased\// }).count()).toBe(60);
});

test("a lease in its last second has 0 s left", async (context) => {
  requireTool("chromium", context);
  const page = await openData("data?kind=leases");
  // The page refreshes too rarely to meet that second for certain. The gateway omits a TTL of 0.
  await page.route("**/v3/lease/timetolive", async (route) => {
    const { TTL: _, ...json } = await (await route.fetch()).json();
    await route.fulfill({ json });
  });
  await using store = await cluster().connect();
  await using _lease = await store.lease({ ttlSeconds: 7 });

  await page.getByText("0 of 7 s").waitFor();
});
