import { execFile } from "node:child_process";
import { readFile, rm, writeFile } from "node:fs/promises";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { workerCluster } from "../support/shared-cluster.ts";

const ROOT = new URL("../..", import.meta.url);
const cluster = workerCluster({ nodes: 1 });

test.for(["sdk.md", "queues.md"])(
  "the examples of %s print what their comments say, and let the process end",
  async (page) => {
    const guide = await readFile(new URL(`docs/guides/${page}`, ROOT), "utf8");
    const blocks = [...guide.matchAll(/^```js\n(.*?)^```/gms)].map(([, code]) => code);
    const program = blocks.join("").replace("127.0.0.1:2379", cluster().node("n1").client);
    const promised = [...program.matchAll(/console\.log.* \/\/ (.*)/g)].map(([, line]) => line);

    const { stdout } = await promisify(execFile)(
      process.execPath,
      ["--input-type=module", "--eval", program],
      { cwd: ROOT, env: { NO_COLOR: "1" }, timeout: 80_000 },
    );

    expect(stdout.trimEnd().split("\n")).toEqual(promised);
  },
);

test("the example of a collection compiles under strict", async () => {
  const guide = await readFile(new URL("docs/guides/sdk.md", ROOT), "utf8");
  const [, code] = /^## Store typed values.*?^```js\n(.*?)^```/ms.exec(guide) ?? [];
  // Only a file inside the repository finds the packages.
  const file = `node_modules/.sdk-guide-${process.pid}.mts`;
  onTestFinished(() => rm(new URL(file, ROOT)));
  const store = 'declare const store: import("../packages/holdfast/bundle/index.js").Holdfast;';
  await writeFile(new URL(file, ROOT), `${store}\n${code}`);
  const flags = "--ignoreConfig --noEmit --strict --skipLibCheck --module nodenext --types node";

  const compiled = promisify(execFile)("npx", ["tsc", ...flags.split(" "), file], { cwd: ROOT });

  expect(code).toContain("users.update");
  expect((await compiled.catch((failure) => failure)).stdout).toBe("");
});
