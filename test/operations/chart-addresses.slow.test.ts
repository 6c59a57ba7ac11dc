// The kubelet probes a pod's primary address, which may be of either family (`Probe` in the API
// reference of Kubernetes). These tests need no Kubernetes: a network namespace stands for the pod.
import { readFile } from "node:fs/promises";
import { Subprocess } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { requireTool } from "../support/require-tool.ts";

const TEMPLATE = new URL(
  "../../cluster-configs/helm/holdfast/templates/_helpers.tpl",
  import.meta.url,
);
const LISTENERS = new URL("../../packages/shared/base/src/node/listeners.ts", import.meta.url);
const BASE = new URL("../../packages/shared/base/src/index.ts", import.meta.url);

/** Listens on the first `count` addresses of a pod, and returns the hosts at which all respond. */
async function reachedHosts(count: number, prefix: readonly string[] = []): Promise<string[]> {
  const line = /^ +listen: .*/m.exec(await readFile(TEMPLATE, "utf8"))?.[0] ?? "";
  const addresses = line.match(/(?<=")\S+:\d+(?=")/g)?.slice(0, count);
  expect(addresses).toHaveLength(count);
  const program = `
    import { once } from "node:events";
    import { connect } from "node:net";
    import { parseEndpoint, silentLogger } from "${BASE}";
    import { Listeners } from "${LISTENERS}";
    const listeners = new Listeners(silentLogger, { connectionsMax: 10 });
    for (const address of ${JSON.stringify(addresses)})
      await listeners.listen(parseEndpoint(address), (socket) => socket.end());
    for (const host of ["127.0.0.1", "::1"]) {
      const probes = listeners.endpoints.map(({ port }) => once(connect(port, host), "connect"));
      await Promise.all(probes).then(() => console.log(host), () => undefined);
    }
    await listeners.close();`;
  await using pod = new Subprocess({
    command: [
      ...["unshare", "--net", "sh", "-c", 'ip link set lo up && exec "$@"', "sh", ...prefix],
      ...[process.execPath, "--input-type=module", "--eval", program],
    ],
  });
  expect(await pod.exited).toBe(0);
  return pod.stdout.trim().split("\n");
}

test("the three ports of a pod accept IPv4 and IPv6", async (context) => {
  requireTool("netns", context);

  expect(await reachedHosts(3)).toEqual(["127.0.0.1", "::1"]);
});

test("on a kernel without IPv6, a pod listens on IPv4", async (context) => {
  for (const tool of ["netns", "strace"]) requireTool(tool, context);
  // Such a kernel rejects the socket (socket(2)).
  const withoutIpv6 = ["strace", "--trace=socket", "--inject=socket:error=EAFNOSUPPORT:when=1"];

  expect(await reachedHosts(1, withoutIpv6)).toEqual(["127.0.0.1"]);
});
