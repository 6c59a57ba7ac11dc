import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { eventually, startCluster } from "holdfast/testing";
import { beforeAll, expect, onTestFinished, test } from "vitest";

const NEXT = createRequire(import.meta.url).resolve("next/dist/bin/next");
const cwd = import.meta.dirname;
const env = {
  ...process.env,
  NODE_ENV: "production",
  NEXT_TELEMETRY_DISABLED: "1",
  PASSWORD: "right",
};

beforeAll(() => promisify(execFile)(process.execPath, [NEXT, "build"], { cwd, env }), 300_000);

test.for(["embedded", "cluster"])(
  "sessions and the rate limit survive a kill: %s",
  { timeout: 120_000 },
  async (kind) => {
    const data = await mkdtemp(join(tmpdir(), "sessions-"));
    onTestFinished(() => rm(data, { recursive: true }));
    const cluster = kind === "cluster" ? await startCluster({ nodes: 3 }) : undefined;
    onTestFinished(() => cluster?.stop());
    const store = cluster ? { STORE_ENDPOINTS: cluster.endpoints.join() } : { STORE_DATA: data };
    const [first, second] = await Promise.all([startServer(store), startServer(store)]);
    const login = await first.post("/login", { name: "ann", password: "right" });
    const [cookie] = login.headers.get("set-cookie").split(";");
    expect(await first.page(cookie)).toContain("Hello, ann");
    for (let attempt = 0; attempt < 5; attempt++)
      expect((await first.post("/login", { name: "ben", password: "wrong" })).status).toBe(403);

    await first.kill();
    await cluster?.kill(await cluster.leader());

    expect(await second.page(cookie)).toContain("Hello, ann");
    const limited = await second.post("/login", { name: "ben", password: "right" });
    expect(limited.status).toBe(429);
    expect(Number(limited.headers.get("retry-after"))).toBeGreaterThan(0);
    await second.post("/logout", {}, { cookie });
    expect(await second.page(cookie)).toContain("Log in");
  },
);

async function startServer(store) {
  const args = [NEXT, "start", "--hostname", "127.0.0.1", "--port", "0"];
  const stdio = ["ignore", "pipe", "inherit"];
  const server = spawn(process.execPath, args, { cwd, env: { ...env, ...store }, stdio });
  const exited = once(server, "exit");
  const kill = () => server.kill("SIGKILL") && exited;
  onTestFinished(kill);
  let output = "";
  server.stdout.on("data", (text) => {
    output += text;
  });
  const url = await eventually(() => output.match(/http:\/\/127\.0\.0\.1:\d+/)?.[0]);
  return {
    kill,
    page: async (cookie) => (await fetch(url, { headers: { cookie } })).text(),
    post: (path, form, headers) =>
      fetch(url + path, {
        method: "POST",
        body: new URLSearchParams(form),
        headers,
        redirect: "manual",
      }),
  };
}
