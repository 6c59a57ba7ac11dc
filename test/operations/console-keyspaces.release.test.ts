import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { enableAuthOnlyIn } from "../support/keyspace-auth.ts";
import { isInstalled, requireTool } from "../support/require-tool.ts";
import { holdfast } from "../support/run-command.ts";
import { repair, sharedCluster } from "../support/shared-cluster.ts";
import { sharedBrowser } from "./open-browser.ts";

const cluster = sharedCluster(() => (isInstalled("chromium") ? {} : undefined));
const open = sharedBrowser();

function openPage(path: string): Promise<Page> {
  return open(cluster().node("n1").client, path);
}

test("the console shows keyspaces once they exist: their keys, their login and their health", {
  timeout: 240_000,
}, async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect({ callTimeoutMs: 60_000 });
  await store.put("of-default", "");
  const page = await openPage("overview");
  const link = (name: string) => page.getByRole("link", { name });
  await page.getByRole("heading", { name: "Healthy" }).waitFor();
  await link("Data").click();
  await link("of-default").waitFor();
  expect(await page.getByText(/keyspace/i).count()).toBe(0);

  await store.keyspaces.create("shop");
  const shop = store.keyspace("shop");
  for (const value of ["1", "2", "3", "4"]) await shop.put("of-shop", value);
  for (const line of ["cluster compact 3", "user add root:example", "user grant-role root root"]) {
    const options = [
      "--keyspace",
      "shop",
      "--endpoints",
      cluster().endpoints.join(),
      "--timeout",
      "60000",
    ];
    expect(await holdfast([...line.split(" "), ...options])).toMatchObject({ code: 0 });
  }
  await enableAuthOnlyIn("shop", cluster().node("n1").client);
  // `default` had authentication on for a moment, so the page may ask for a login.
  await page.reload();
  await page.getByLabel("Keyspace").selectOption("shop");
  await page.getByLabel("User").fill("root");
  await page.getByLabel("Password").fill("example");
  await page.getByRole("button", { name: "Log in" }).click();
  await link("of-shop").click();
  await page.getByText("revision 4", { exact: true }).waitFor();
  expect(await link("of-default").count()).toBe(0);
  await page.getByRole("button", { name: "Log out root (shop)" }).click();
  await page.getByRole("button", { name: "Log in" }).waitFor();
  expect(await page.getByText("of-shop").count()).toBe(0);

  await link("Keyspaces").click();
  await page.getByRole("heading", { name: "1 keyspace: 1 healthy." }).waitFor();
  await cluster().kill("n3");
  await page.getByRole("row", { name: /^shop degraded .*leader .*unreachable/ }).waitFor();
  await repair(cluster());
});

test("Save does not overwrite a key with the same revision in a recreated keyspace", async (context) => {
  requireTool("chromium", context);
  await using store = await cluster().connect({ callTimeoutMs: 60_000 });
  const create = async (value: string): Promise<void> => {
    await store.keyspaces.create("reborn");
    await using own = await cluster().connect({ keyspace: "reborn" });
    await own.put("plan", value);
  };
  await create("first");
  const page = await openPage(`data?keyspace=reborn&key=${btoa("plan")}`);
  await page.getByRole("button", { name: "Edit" }).click();
  await page.getByRole("textbox", { name: "Value" }).fill("edited");
  await store.keyspaces.drop("reborn");
  await create("second");

  await page.getByRole("button", { name: "Save" }).click();

  await page.getByText("Not saved: the key has changed").waitFor();
  await page.locator(".conflict pre", { hasText: "second" }).waitFor();
  await page.locator(".history li", { hasText: "second" }).waitFor();
  expect(await page.getByText("first").count()).toBe(0);
});

test("a phone shows the name of the keyspace", async (context) => {
  requireTool("chromium", context);
  const page = await openPage("data?keyspace=warehouse");

  await page.setViewportSize({ width: 360, height: 640 });

  expect((await page.getByLabel("Keyspace").boundingBox())?.width).toBeGreaterThan(150);
});
