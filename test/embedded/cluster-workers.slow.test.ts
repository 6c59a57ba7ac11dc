// By default, the workers of `node:cluster` share a port, and each gets some of its connections.
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { freePorts, temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { runProgram } from "./run-program.ts";

const WORKER = `
import { open } from "${new URL("../../packages/holdfast/bundle/index.js", import.meta.url)}";
const opened = open(JSON.parse(process.env.OPTIONS));
process.send(await opened.then(() => "opened", (error) => error.code));`;

/** Starts one worker after the other, and prints their results. */
const PRIMARY = `
import cluster from "node:cluster";
import { once } from "node:events";
const [exec, ...optionsOfWorkers] = process.argv.slice(1);
cluster.setupPrimary({ exec, execArgv: [] });
for (const OPTIONS of optionsOfWorkers)
  console.log((await once(cluster.fork({ OPTIONS }), "message"))[0]);
for (const worker of Object.values(cluster.workers)) worker.process.kill("SIGKILL");`;

test.for(["memory", "data"] as const)(
  "a second cluster worker cannot open a store in %s on the port of the first",
  async (kind) => {
    await using directory = await temporaryDirectory();
    const worker = join(directory.path, "worker.mjs");
    await writeFile(worker, WORKER);
    const listen = `127.0.0.1:${await freePorts(1)}`;
    const options = ["first", "second"].map((name) =>
      JSON.stringify({ listen, data: kind === "data" ? join(directory.path, name) : undefined }),
    );

    expect(await runProgram(PRIMARY, worker, ...options)).toBe("opened\nPORT_TAKEN\n");
  },
);
