import { createServer } from "node:net";
import { expect, test } from "vitest";
import { freePorts, releasePorts } from "./free-ports.ts";
import { Subprocess } from "./subprocess.ts";

/** Prints ten ports, and keeps running. All copies start their search at the same port. */
const CHOOSE = `
Math.random = () => 0;
const { freePorts } = await import("${new URL("../src/free-ports.ts", import.meta.url)}");
console.log((await freePorts(10)).join());
setInterval(() => undefined, 1000);`;

const CHOOSE_IN_TWO_THREADS = `
import { Worker } from "node:worker_threads";
for (const _ of [1, 2]) new Worker(process.argv[1], { eval: true });`;

test("ports are distinct and free", async () => {
  const ports = await freePorts(6);

  expect(new Set(ports).size).toBe(6);
  for (const port of ports) {
    await new Promise<void>((resolve, reject) => {
      const server = createServer().once("error", reject);
      server.listen(port, "127.0.0.1", () => server.close(() => resolve()));
    });
  }
});

test("threads and processes get different ports, although nothing listens on them yet", async () => {
  const command = [process.execPath, "--input-type=module", "-e", CHOOSE_IN_TWO_THREADS, CHOOSE];
  await using one = new Subprocess({ command });
  await using other = new Subprocess({ command });

  for (const program of [one, other]) await program.prints(/.+\n.+\n/);

  expect(new Set((one.stdout + other.stdout).match(/\d+/g)).size).toBe(40);
});

test("the first port is above those that fetch rejects", async () => {
  const command = [process.execPath, "--input-type=module", "-e", CHOOSE];
  await using program = new Subprocess({ command });

  await program.prints(/\n/);

  expect(Number.parseInt(program.stdout, 10)).toBeGreaterThan(10_080);
});

test("one thread can hold hundreds of ports", async () => {
  const ports = (await Promise.all([freePorts(100), freePorts(100)])).flat();
  await releasePorts(ports);

  expect(new Set(ports).size).toBe(200);
});
