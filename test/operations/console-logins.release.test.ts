import type { Holdfast } from "@holdfast/client";
import type { NodeProcess } from "@holdfast/testkit";
import type { Page } from "playwright-core";
import { beforeAll, expect, type TestContext, test } from "vitest";
import { isInstalled, requireTool } from "../support/require-tool.ts";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { duplicateTab, sharedBrowser } from "./open-browser.ts";

const PASSWORD = "example";
const KEY = `key=${encodeURIComponent(btoa("app/token"))}`;

const cluster = sharedCluster(() =>
  isInstalled("chromium")
    ? { enableFaults: true, limits: { quotaBytes: 256 * 1024 * 1024 } }
    : undefined,
);
const open = sharedBrowser();
const address = (): string => (cluster().nodes as [NodeProcess])[0].client;

/** Runs commands as `root`, who has the same password in each keyspace. */
async function administer(...lines: readonly string[]): Promise<void> {
  for (const line of lines) {
    const options = ["--endpoints", address(), "--user", `root:${PASSWORD}`, "--timeout", "60000"];
    const { code, stderr } = await holdfast([...line.split(" "), ...options]);
    expect(code, `${line}: ${stderr}`).toBe(0);
  }
}

function connectAsRoot(): Promise<Holdfast> {
  return cluster().connect({ user: "root", password: PASSWORD });
}

async function logIn(page: Page, name: string, password = PASSWORD): Promise<Page> {
  await page.getByRole("textbox", { name: "User", exact: true }).fill(name);
  await page.getByLabel("Password").fill(password);
  await page.getByRole("button", { name: "Log in" }).click();
  return page;
}

/** Cuts a node off from the others until the test ends. */
async function isolate({ client }: NodeProcess, context: TestContext): Promise<void> {
  const send = (method: string, path: string, body: object, headers = {}) =>
    fetch(`http://${client}${path}`, { method, body: JSON.stringify(body), headers });
  const login = await send("POST", "/v3/auth/authenticate", { name: "root", password: PASSWORD });
  const { token: authorization } = (await login.json()) as { readonly token: string };
  const inject = async (faults: object): Promise<void> =>
    expect((await send("PUT", "/faults", faults, { authorization })).status).toBe(200);
  await inject({ links: { "*": { send: { blocked: true }, receive: { blocked: true } } } });
  context.onTestFinished(() => inject({}));
}

beforeAll(async () => {
  if (!isInstalled("chromium")) return;
  await administer(
    "put app/token hidden-value",
    `user add root:${PASSWORD}`,
    "user grant-role root root",
    "auth enable",
    "role add app",
    "role grant-permission app read app/ --prefix",
    `user add reader:${PASSWORD}`,
    "keyspace create shop",
    ...[
      "put of-shop 1",
      `user add root:${PASSWORD}`,
      `user add tenant:${PASSWORD}`,
      "user grant-role root root",
      "user grant-role tenant root",
      "auth enable",
    ].map((line) => `${line} --keyspace shop`),
  );
});

test("a secured cluster shows nothing before the login", async (context) => {
  requireTool("chromium", context);
  const page = await logIn(await open(address(), "data"), "root", "wrong");

  await page.getByRole("alert").waitFor();
  expect(await page.getByText("app/").count()).toBe(0);
  await logIn(page, "root");

  await page.getByRole("button", { name: "app/" }).waitFor();
});

test("a logout ends the login in every tab, and removes the key from their URLs", async (context) => {
  requireTool("chromium", context);
  const first = await logIn(await open(address(), `data?${KEY}`), "root");
  await first.locator("pre.value").waitFor();
  const [copy, away] = [await duplicateTab(first), await duplicateTab(first)];
  for (const tab of [copy, away]) await tab.locator("pre.value").waitFor();
  await away.goto(`http://${address()}/version`);

  await first.getByRole("button", { name: "Log out root" }).click();

  await away.goBack();
  for (const tab of [first, copy, away]) {
    await tab.getByRole("button", { name: "Log in" }).waitFor();
    expect(await tab.getByText("hidden-value").count()).toBe(0);
    expect(await tab.evaluate("location.hash")).toBe("#/data");
    expect(await tab.evaluate("JSON.stringify(sessionStorage)")).not.toContain("root");
  }
});

test("after a logout, the browser keeps no token, even in a tab that has left the console", async (context) => {
  requireTool("chromium", context);
  const first = await open(address(), "data");
  const response = first.waitForResponse("**/v3/auth/authenticate");
  await logIn(first, "root");
  const { token } = await (await response).json();
  await first.getByRole("button", { name: "app/" }).waitFor();
  const away = await duplicateTab(first);
  await away.goto(`http://${address()}/version`);

  await first.getByRole("button", { name: "Log out root" }).click();

  const stored = () => away.evaluate("JSON.stringify([sessionStorage, localStorage])");
  await expect.poll(stored).not.toContain(token.slice(-20));
});

test("an isolated node that does not know the user does not end the login", async (context) => {
  requireTool("chromium", context);
  const isolated = cluster().nodes.at(-1) as NodeProcess;
  await isolate(isolated, context);
  await administer(`user add newcomer:${PASSWORD}`);
  const page = await open(address(), "overview");
  await logIn(page, "newcomer");

  const report = `http://${isolated.client}/console/node*`;
  expect((await page.waitForResponse(report)).status()).toBe(401);
  // The page repeats the request only while it has a login.
  await page.waitForResponse(report);

  expect(await page.getByRole("button", { name: "Log out newcomer" }).count()).toBe(1);
});

test("the majority ends a login that the isolated serving node still accepts", async (context) => {
  requireTool("chromium", context);
  const served = cluster().nodes.at(-1) as NodeProcess;
  await administer(`user add mover:${PASSWORD}`);
  const page = await logIn(await open(served.client, "overview"), "mover");
  await page.getByRole("heading", { name: /^Healthy/ }).waitFor();
  await page.goto(`http://${served.client}/version`);
  await isolate(served, context);
  await administer("user delete mover", "user add mover:changed");

  await page.goBack();

  await page.getByText("Your login has expired").waitFor();
  await logIn(page, "mover", "changed");
  await page.getByRole("heading", { name: /^Degraded/ }).waitFor();
});

test("a user can log in again after the node that served the page has died", async (context) => {
  requireTool("chromium", context);
  const served = cluster().nodes.at(-1) as NodeProcess;
  const page = await logIn(await open(served.client, "overview"), "root");
  const degraded = page.getByRole("heading", { name: /^Degraded/ });
  await page.getByRole("heading", { name: /^Healthy/ }).waitFor();
  await served.kill();
  context.onTestFinished(() => served.start());
  await degraded.waitFor();

  await page.getByRole("button", { name: "Log out root" }).click();
  await logIn(page, "root");

  await degraded.waitFor();
});

test("root keeps the column of sizes while no node responds", async (context) => {
  requireTool("chromium", context);
  const page = await logIn(await open(address(), "overview"), "root");
  await page.locator(".quota").waitFor();

  await page.context().setOffline(true);

  await page.getByRole("heading", { name: "No node responds." }).waitFor();
  expect(await page.locator("[data-label=Data]").count()).toBe(cluster().nodes.length);
});

test("a user sees no size of the store, and no value after losing the role", async (context) => {
  requireTool("chromium", context);
  await administer("user grant-role reader app");
  await using store = await connectAsRoot();
  await using _lock = await store.lock("elsewhere");
  const page = await logIn(await open(address(), "overview"), "reader");

  await page.locator(".events li").first().waitFor();
  expect(await page.locator(".quota, [data-label=Data]").count()).toBe(0);
  for (const kind of ["leases", "locks"]) {
    await page.goto(`http://${address()}/console#/data?kind=${kind}`);
    await page.getByText("needs permission to read all keys that have a lease").waitFor();
  }
  await page.goto(`http://${address()}/console#/data?${KEY}`);
  await page.locator(".history li", { hasText: "hidden-value" }).waitFor();
  await page.getByRole("link", { name: /^token / }).waitFor();

  await administer("user revoke-role reader app");

  await expect.poll(() => page.getByText("hidden-value").count()).toBe(0);
  await expect.poll(() => page.locator(".tree .row").count()).toBe(0);
});

test("after an expired login, only the same user gets the draft back", async (context) => {
  requireTool("chromium", context);
  await administer(`user add editor:${PASSWORD}`, "user grant-role editor root");
  const page = await logIn(await open(address(), `data?${KEY}`), "editor");
  const editor = page.getByRole("textbox", { name: "Value" });
  const expire = async (): Promise<void> => {
    await administer("user delete editor", `user add editor:${PASSWORD}`);
    await administer("user grant-role editor root");
    await page.getByText("Your login has expired").waitFor();
  };
  await page.getByRole("button", { name: "Edit", exact: true }).click();
  await editor.fill("unsaved");

  await expire();
  await logIn(page, "editor");
  expect(await editor.inputValue()).toBe("unsaved");

  await expire();
  await logIn(page, "root");
  await page.getByText("Select a key").waitFor();
  expect(page.url()).not.toContain("key=");
});

test("the header names the user of the keyspace that is shown", async (context) => {
  requireTool("chromium", context);
  const page = await logIn(await open(address(), "data"), "root");
  await page.getByRole("combobox", { name: "Keyspace" }).selectOption("shop");

  await logIn(page, "tenant");

  await page.getByRole("button", { name: "Log out tenant (shop)" }).waitFor();
  await page.getByRole("link", { name: "Overview" }).click();
  await page.getByRole("button", { name: "Log out root", exact: true }).waitFor();
});

test.for(["named in the link", "bound"])(
  "a tenant needs no user in default if the keyspace is %s",
  async (how, context) => {
    requireTool("chromium", context);
    if (how === "bound") await administer("keyspace update shop --users tenant");
    const page = await open(address(), how === "bound" ? "overview" : "data?keyspace=shop");

    await logIn(page, "tenant");

    await page.getByRole("link", { name: /^of-shop / }).waitFor();
    await page.reload();
    await page.getByRole("link", { name: /^of-shop / }).waitFor();
    await page.getByRole("button", { name: "Log out tenant (shop)" }).click();
    await page.getByRole("heading", { name: "Holdfast" }).waitFor();
  },
);
