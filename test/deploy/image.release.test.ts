import { chmod, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { connect } from "@holdfast/client";
import { expect, onTestFinished, test } from "vitest";
import { EtcdMembers } from "../cli/etcd/etcd-members.ts";
import { etcdctl } from "../etcd/etcd-tools.ts";
import { openBrowser, openConsole } from "../operations/open-browser.ts";
import { holdfast } from "../support/run-command.ts";
import { ROOT, run, VERSION, WITHIN_MS } from "./tools.ts";

if (process.env["CONTAINERS_STORAGE_CONF"] === undefined)
  throw new Error("these tests need their own network: run npm run test:release -- image");

const FILES = `${ROOT}cluster-configs/container`;
const PATIENT = { timeoutMs: WITHIN_MS, callTimeoutMs: WITHIN_MS };

/** Starts a container, and waits for its health check. Returns its id. */
async function start(flags: string): Promise<string> {
  const id = await run(
    `podman run --detach --read-only --read-only-tmpfs=false --cap-drop ALL ${flags} holdfast:${VERSION}`,
  );
  onTestFinished(async () => void (await run(`podman rm --force --time 0 ${id}`)));
  await expect.poll(() => run(`podman healthcheck run ${id}`)).toBe("");
  return id;
}

async function status(endpoints: string): Promise<string> {
  return (await holdfast(["status", "--endpoints", endpoints, "--timeout", "30000"])).stdout;
}

test("image: one durable node serves the host, also through another port", async () => {
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const errors: string[] = [];
  for (const [earlierRuns, port] of [2379, 12_379].entries()) {
    const id = await start(
      `--env HOLDFAST_ALLOW_ANONYMOUS=clients --publish ${port}:2379 --volume data:/data`,
    );
    const client = `127.0.0.1:${port}`;
    {
      await using store = await connect(client, PATIENT);
      await store.put("port", `${port}`);
      expect(await store.get("port")).toMatchObject({ version: earlierRuns + 1 });
    }
    const get = ["--dial-timeout=10s", "--command-timeout=10s", "get", "port"];
    expect(await etcdctl({ endpoints: [client] }, get)).toMatchObject({
      code: 0,
      stdout: `port\n${port}\n`,
    });
    expect(await status(client)).toContain("HEALTHY");
    const page = await openConsole(browser, { client, path: "overview" }, errors);
    await page.getByRole("heading", { name: /^Healthy/ }).waitFor();
    await page.close();
    expect(await run(`podman exec ${id} node -p process.getuid()`)).toBe("1000");

    await run(`podman stop ${id}`);

    expect(await run(`podman wait ${id}`)).toBe("0");
    expect(await run(`podman logs ${id}`)).toMatch(/"pid":1,.*"code":"node-stopped"/s);
  }
  expect(errors).toEqual([]);
});

test("image: a node serves nobody without a password, and only its users with one", async () => {
  const rejected = { code: "NOT_AUTHENTICATED" };
  await start("--publish 2379:2379");
  await expect(connect("127.0.0.1:2379", PATIENT)).rejects.toMatchObject(rejected);

  await start("--env HOLDFAST_ROOT_PASSWORD=secret --publish 12379:2379");
  await expect(connect("127.0.0.1:12379", PATIENT)).rejects.toMatchObject(rejected);
  const root = { user: "root", password: "secret" };
  await using store = await connect("127.0.0.1:12379", { ...PATIENT, ...root });
  await store.put("a", "1");
});

test("image: the health check works with TLS, and fails while the node is not responding", async () => {
  const files = await EtcdMembers.open();
  await files.issue("node", ["localhost"]);
  await chmod(files.path, 0o755);
  const config = join(files.path, "cluster.yaml");
  await writeFile(
    config,
    `${await readFile(`${FILES}/single-node.yaml`)}tls: { client: { certFile: /tls/node.crt, keyFile: /tls/node.key } }`,
  );
  const id = await start(
    `--volume ${files.path}:/tls:ro --volume ${config}:/holdfast/single-node.yaml:ro`,
  );
  expect(await run(`podman exec ${id} node /holdfast/health-check.mjs`)).toContain(
    "https://127.0.0.1:2379/livez: 200",
  );

  await run(`podman kill --signal STOP ${id}`);

  await expect(run(`podman healthcheck run ${id}`)).rejects.toThrow("unhealthy");
});

test("the compose file starts three nodes", async () => {
  onTestFinished(async () => void (await run("podman rm --all --force --time 0")));

  await run(
    "podman-compose --file",
    `${FILES}/compose.yaml`,
    ..."up --detach --no-build n1 n2 n3".split(" "),
  );

  await expect
    .poll(() => status("127.0.0.1:2379"))
    .toMatch(/^(?=.*HEALTHY)(?=.*\nn1 )(?=.*\nn2 )(?=.*\nn3 )/s);
});
