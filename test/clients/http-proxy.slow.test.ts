import { once } from "node:events";
import { createServer } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { freePorts } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { workerCluster } from "../support/shared-cluster.ts";

const cluster = workerCluster({ nodes: 1 });
/** A name that only a proxy can resolve. */
const BEHIND_PROXY = "node.invalid:2379";

/** Starts an HTTP proxy that connects every tunnel to `target`. Resolves with its URL. */
async function startProxy(target: string): Promise<string> {
  const [host = "", port] = target.split(":");
  const proxy = createServer().on("connect", (_request, client) => {
    const server = connect(Number(port), host, () => {
      client.write("HTTP/1.1 200 OK\r\n\r\n");
      client.pipe(server).pipe(client);
    });
    client.on("error", () => server.destroy());
    server.on("error", () => client.destroy());
  });
  proxy.listen(0, "127.0.0.1");
  onTestFinished(() => void proxy.close());
  await once(proxy, "listening");
  return `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
}

async function deadProxy(): Promise<string> {
  const [port] = await freePorts(1);
  return `http://127.0.0.1:${port}`;
}

test("clients connect to this machine directly, even if the environment sets a proxy", async () => {
  const env = { http_proxy: await deadProxy() };

  const put = await holdfast(["--endpoints", cluster().endpoints.join(), "put", "a", "b"], { env });
  const status = await holdfast(["--endpoints", cluster().endpoints.join(), "status"], { env });

  expect(put).toMatchObject({ code: 0, stderr: "" });
  expect(status).toMatchObject({ code: 0, stdout: expect.stringContaining("HEALTHY") });
});

test("clients connect to other machines through the proxy that the environment sets", async () => {
  const env = { http_proxy: await startProxy(cluster().endpoints[0] ?? "") };

  const get = await holdfast(["--endpoints", BEHIND_PROXY, "get", "a"], { env });

  expect(get).toMatchObject({ code: 0, stdout: "b\n", stderr: "" });
});

test("the error of a failed connection names the proxy and its variable", async () => {
  const proxy = await deadProxy();

  const command = ["--endpoints", BEHIND_PROXY, "--timeout", "2000", "get", "a"];
  const { code, stderr } = await holdfast(command, { env: { http_proxy: proxy } });

  expect(code).toBe(4);
  expect(stderr).toContain(proxy.slice("http://".length));
  expect(stderr).toContain("http_proxy");
});
