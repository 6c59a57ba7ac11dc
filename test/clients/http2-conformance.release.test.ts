import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { requireTool } from "../support/require-tool.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

/** A Go module that pins h2spec. */
const H2SPEC_MODULE = fileURLToPath(new URL("./programs/h2spec/", import.meta.url));
/** Long enough to download and compile h2spec. */
const TIMEOUT_MS = 300_000;

const run = promisify(execFile);
const cluster = sharedCluster({ nodes: 1 });

test.for(["client", "peer"] as const)(
  "the %s port passes all tests of h2spec",
  { timeout: TIMEOUT_MS },
  async (port, context) => {
    requireTool("go", context);
    const [host = "", number = ""] = cluster().node("n1")[port].split(":");

    const { stdout } = await run("go", ["tool", "h2spec", "--host", host, "--port", number], {
      cwd: H2SPEC_MODULE,
    }).catch((failure: Error & { readonly stdout: string }) => ({
      stdout: `${failure.message}\n${failure.stdout}`,
    }));

    expect(stdout).toContain("145 tests, 145 passed, 0 skipped, 0 failed");
  },
);

test("curl, whose HTTP/2 is that of nghttp2, makes a gRPC call", async (context) => {
  requireTool("curl", context);
  const url = `http://${cluster().node("n1").client}/grpc.health.v1.Health/Check`;
  const headers = ["--header", "content-type: application/grpc", "--header", "te: trailers"];
  const options = ["--silent", "--http2-prior-knowledge", "--include", "--data-binary", "@-"];
  const emptyMessage = Buffer.alloc(5);

  const running = run("curl", [...options, ...headers, url], { encoding: "latin1" });
  running.child.stdin?.end(emptyMessage);
  const { stdout } = await running;

  const serving = "\0\0\0\0\x02\x08\x01";
  expect(stdout).toMatch(/^HTTP\/2 200/);
  expect(stdout).toContain(`\r\n\r\n${serving}grpc-status: 0`);
});
