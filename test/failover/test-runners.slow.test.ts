// `holdfast/testing` as the test runners of applications use it.
import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { runProgram } from "../embedded/run-program.ts";

test("the guide's example of a failover test runs as JavaScript", async () => {
  const guide = await readFile(new URL("../../docs/guides/embed.md", import.meta.url));
  const [, example = ""] =
    /^## Test failover\n.*?```[jt]s\n(.*?)```/ms.exec(guide.toString()) ?? [];

  expect(await runProgram(example)).toBe("works\n");
});

test("threads of one process start their own clusters at the same time", async () => {
  const thread = `
    import { startCluster } from "holdfast/testing";
    const cluster = await startCluster({ nodes: 1 });
    const store = await cluster.connect();
    console.log((await store.add("threads", 1)).value);
    await store.close();
    await cluster.stop();`;
  const program = `
    import { Worker } from "node:worker_threads";
    for (const _ of [1, 2, 3]) new Worker(process.argv[1], { eval: true });`;

  expect(await runProgram(program, thread)).toBe("1\n1\n1\n");
});
