import { startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { enableAuthOnlyIn } from "../support/keyspace-auth.ts";
import { requireTool } from "../support/require-tool.ts";
import { holdfast } from "../support/run-command.ts";
import { openBrowser, openConsole } from "./open-browser.ts";

test("the console shows keyspaces once they exist: their keys, their login and their health", {
  timeout: 240_000,
}, async (context) => {
  requireTool("chromium", context);
  await using cluster = await startCluster();
  await using store = await cluster.connect({ callTimeoutMs: 60_000 });
  const browser = await openBrowser();
  context.onTestFinished(() => browser.close());
  const errors: string[] = [];
  await store.put("of-default", "");
  const page = await openConsole(
    browser,
    { client: cluster.endpoints[0] ?? "", path: "overview" },
    errors,
  );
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
      cluster.endpoints.join(),
      "--timeout",
      "60000",
    ];
    expect(await holdfast([...line.split(" "), ...options])).toMatchObject({ code: 0 });
  }
  await enableAuthOnlyIn("shop", cluster.node("n1").client);
  await page.getByLabel("Keyspace").selectOption("shop");
  await page.getByLabel("User").fill("root");
  await page.getByLabel("Password").fill("example");
  await page.getByRole("button", { name: "Log in" }).click();
  await link("of-shop").click();
  await page.getByText("revision 4", { exact: true }).waitFor();
  expect(await link("of-default").count()).toBe(0);

  await link("Keyspaces").click();
  await page.getByRole("heading", { name: "1 keyspace: 1 healthy." }).waitFor();
  await cluster.kill("n3");
  await page.getByRole("row", { name: /^shop degraded .*leader .*unreachable/ }).waitFor();
  expect(errors).toEqual([]);
});
