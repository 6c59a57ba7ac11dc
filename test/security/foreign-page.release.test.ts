import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { openBrowser } from "../operations/open-browser.ts";
import { isInstalled, requireTool } from "../support/require-tool.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster(() => (isInstalled("chromium") ? {} : undefined));

test("in a browser, a foreign page can neither write, read nor watch", async (context) => {
  requireTool("chromium", context);
  const leader = await cluster().leader();
  const site = createServer((_, response) => response.end("a page")).listen(0, "127.0.0.1");
  onTestFinished(() => void site.close());
  await once(site, "listening");
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  const api = `${leader.client}/v3`;
  const useFrom = async (url: string) => {
    await page.goto(url);
    return page.evaluate(`(async () => {
      const request = { method: "POST", body: '{"key":"aw=="}' };
      await fetch("http://${api}/kv/put", { ...request, mode: "no-cors" }).catch(() => {});
      const version = await fetch("http://${api}/kv/range", request).then(
        async (response) => (await response.json()).kvs[0].version,
        () => "unreadable",
      );
      const socket = new WebSocket("ws://${api}/watch");
      const { type } = await new Promise((resolve) => { socket.onopen = socket.onerror = resolve; });
      return { version, socket: type };
    })()`);
  };

  const foreign = await useFrom(`http://127.0.0.1:${(site.address() as AddressInfo).port}`);
  const own = await useFrom(`http://${cluster().others(leader)[0]?.client}/livez`);

  expect(foreign).toEqual({ version: "unreadable", socket: "error" });
  expect(own).toEqual({ version: "1", socket: "open" });
});
