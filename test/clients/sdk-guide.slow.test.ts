import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { workerCluster } from "../support/shared-cluster.ts";

const ROOT = new URL("../..", import.meta.url);
const cluster = workerCluster({ nodes: 1 });

test("the examples of the SDK guide print what their comments say, and let the process end", async () => {
  const guide = await readFile(new URL("docs/guides/sdk.md", ROOT), "utf8");
  const blocks = [...guide.matchAll(/^```js\n(.*?)^```/gms)].map(([, code]) => code);
  const program = blocks.join("").replace("127.0.0.1:2379", cluster().node("n1").client);
  const promised = [...program.matchAll(/console\.log.* \/\/ (.*)/g)].map(([, line]) => line);

  const { stdout } = await promisify(execFile)(
    process.execPath,
    ["--input-type=module", "--eval", program],
    { cwd: ROOT, env: { NO_COLOR: "1" }, timeout: 80_000 },
  );

  expect(stdout.trimEnd().split("\n")).toEqual(promised);
});
