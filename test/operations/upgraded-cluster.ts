import { randomUUID } from "node:crypto";
import { cp, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { NEWEST_LEVEL } from "@holdfast/base";
import type { Cluster, NodeProcess } from "@holdfast/testkit";
import { Etcd3 } from "etcd3";
import { expect } from "vitest";
import { caughtUp } from "../faults/checked-load.ts";

const PACKAGE = fileURLToPath(new URL("../../packages/holdfast/", import.meta.url));
const COMMAND = "bin/holdfast.mjs";
export const THIS_BUILD: string = join(PACKAGE, COMMAND);

const LEVELS = /^const BUILD_LEVELS = [^;]+;/m;
/** An existing operation plays the part of a new one. */
const NEXT_LEVEL = `BUILD_LEVELS.newest = BUILD_LEVELS.operations["lease-grant"] = ${NEWEST_LEVEL + 1};`;

/** Copies this build to a directory. Returns the path of its command. */
export async function installBuild(directory: string): Promise<string> {
  for (const part of ["bin", "bundle"]) {
    await cp(join(PACKAGE, part), join(directory, part), { recursive: true });
  }
  return join(directory, COMMAND);
}

/** Like {@link installBuild}, and adds another feature level to the copy. */
export async function installNextBuild(directory: string): Promise<string> {
  const command = await installBuild(directory);
  const bundle = join(directory, "bundle");
  for (const name of (await readdir(bundle)).filter((found) => found.endsWith(".js"))) {
    const code = await readFile(join(bundle, name), "latin1");
    if (!LEVELS.test(code)) continue;
    await writeFile(join(bundle, name), code.replace(LEVELS, `$&${NEXT_LEVEL}`));
    return command;
  }
  throw new Error("no file of the bundle defines BUILD_LEVELS");
}

/** Stops a node and starts it with another build. */
export async function restartWith(
  cluster: Cluster,
  node: NodeProcess,
  build: string,
): Promise<void> {
  const since = performance.now();
  const ended = await node.stop();
  if (ended.code !== 0) throw new Error(`${node.id} ended with status ${ended.code}`);
  node.command = build;
  await node.start();
  await caughtUp(cluster, node, since);
}

/** Requests a lease from one node. Returns the lease id or the error text. */
export async function askForLease(node: NodeProcess): Promise<string> {
  const client = new Etcd3({ hosts: `http://${node.client}` });
  try {
    const { ID } = await client.leaseClient.leaseGrant({ TTL: 600 });
    return ID;
  } catch (failure) {
    return String(failure);
  } finally {
    client.close();
  }
}

/** Commits a transaction on each node, and reads its writes on the next node. */
export async function commitTransactions({ nodes }: Cluster): Promise<void> {
  for (const [at, node] of nodes.entries()) {
    const value = randomUUID();
    const writer = new Etcd3({ hosts: `http://${node.client}` });
    const reader = new Etcd3({ hosts: `http://${nodes[(at + 1) % nodes.length]?.client}` });
    try {
      const { succeeded } = await writer
        .if(`transactions/${value}`, "Create", "==", 0)
        .then(writer.put(`transactions/${value}`).value(value), writer.put("last").value(value))
        .commit();
      expect(succeeded).toBe(true);
      expect(await reader.get(`transactions/${value}`).string()).toBe(value);
      expect(await reader.get("last").string()).toBe(value);
    } finally {
      writer.close();
      reader.close();
    }
  }
}
