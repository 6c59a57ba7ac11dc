import { type FileHandle, open, rm } from "node:fs/promises";
import { CLUSTER_MAGIC, encodeIndex, inventoryOf } from "@holdfast/backup";
import { EtcdEndpoint, type NodeAccess, type Placement, RequestError } from "@holdfast/client";
import type { Terminal } from "../terminal.ts";
import { inKeyspace, type Scope } from "./keyspace-access.ts";
import { onDisk } from "./local-file.ts";
import { progressBar } from "./progress-bar.ts";

interface Request {
  readonly path: string;
  readonly terminal: Terminal;
  readonly endpoints: readonly string[];
  readonly scope: Scope;
}

type Fetch = Request & { readonly file: FileHandle };

/**
 * Writes the keyspaces of a scope to a new file. One keyspace that is down must not leave the
 * others without a backup, so this returns a line for each keyspace that the file lacks.
 */
export async function fetchSnapshots(request: Request): Promise<readonly string[]> {
  const { path, scope } = request;
  // Another user may have created this file in a shared directory, and could read it. A new file is
  // private.
  await onDisk(path, () => rm(path, { force: true }));
  const file = await onDisk(path, () => open(path, "ax"));
  try {
    const { placement } = scope;
    const lacking =
      placement && (placement.keyspaces.length > 0 || placement.absent)
        ? await fetchWithIndex({ ...request, file }, placement)
        : await fetchOne({ ...request, file }, scope.chosen).then(() => []);
    await onDisk(path, () => file.sync());
    return lacking;
  } finally {
    await file.close();
  }
}

async function fetchWithIndex(fetch: Fetch, placement: Placement): Promise<readonly string[]> {
  const { path, file, scope } = fetch;
  const first = scope.chosen ?? "default";
  await onDisk(path, () => file.writeFile(CLUSTER_MAGIC));
  const parts = [{ keyspace: first, bytes: await fetchOne(fetch, first) }];
  const lacking: string[] = [];
  for (const { name } of scope.chosen === undefined ? placement.keyspaces : []) {
    try {
      parts.push({ keyspace: name, bytes: await fetchOne(fetch, name) });
    } catch (failure) {
      if (!(failure instanceof RequestError)) throw failure;
      lacking.push(`the keyspace ${name}: ${failure.message}`);
    }
  }
  // The file of a named keyspace may go to its tenant, who must learn nothing about the others.
  const own = { keyspaces: placement.keyspaces.filter(({ name }) => name === first) };
  const inventory = inventoryOf(first === "default" ? placement : own);
  await onDisk(path, () => file.writeFile(encodeIndex({ ...inventory, parts })));
  return lacking;
}

/**
 * Appends one snapshot, and returns its size. Tries the nodes in order, and prefers the error of
 * one that responded if all fail. If the local file fails, tries no other node.
 */
async function fetchOne(fetch: Fetch, keyspace: string | undefined): Promise<number> {
  const failures: RequestError[] = [];
  for (const endpoint of fetch.endpoints) {
    try {
      return await inKeyspace(keyspace, fetch.scope, endpoint, (access) =>
        fetchFrom(fetch, endpoint, access),
      );
    } catch (failure) {
      if (!(failure instanceof RequestError)) throw failure;
      failures.push(failure);
    }
  }
  throw failures.find(({ code }) => code !== "UNAVAILABLE") ?? failures.at(-1);
}

async function fetchFrom(
  { path, file, terminal }: Fetch,
  endpoint: string,
  access: NodeAccess,
): Promise<number> {
  using node = new EtcdEndpoint(endpoint, access);
  const { size } = await onDisk(path, () => file.stat());
  const bar = progressBar(
    terminal,
    `saving ${access.keyspace ? `${access.keyspace} ` : ""}from ${endpoint}`,
  );
  try {
    let bytes = 0;
    for await (const part of node.snapshot()) {
      await onDisk(path, () => file.writeFile(part.bytes));
      bytes += part.bytes.length;
      bar.update(bytes, bytes + part.remainingBytes);
    }
    return bytes;
  } catch (failure) {
    await onDisk(path, () => file.truncate(size));
    throw failure;
  } finally {
    bar.stop();
  }
}
