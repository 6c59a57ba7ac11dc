import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { messageOf } from "@holdfast/base";
import { makeDirectoryDurably, renameDurably, writeFileDurably } from "@holdfast/base/node";
import { formatClusterConfig, type NodeFlags, parseClusterConfig } from "@holdfast/config";
import { type GlobalOptions, timeoutOf } from "../../global-options.ts";
import { type Terminal, write } from "../../terminal.ts";
import { UsageError } from "../../usage-error.ts";
import { serve } from "../serve.ts";

export interface JoinOptions extends GlobalOptions, NodeFlags {
  readonly name: string;
  readonly client: string;
  readonly peer: string;
  readonly zone?: string | undefined;
  readonly region?: string | undefined;
  readonly learner?: boolean | undefined;
  readonly readReplica?: boolean | undefined;
}

/**
 * Adds this machine to the cluster of the node at `address`, and runs its node.
 *
 * The cluster file that it writes next to the data directory marks a node that has joined. Such a
 * node starts without `address`, because after a power cut that node may start later.
 */
export async function join(
  terminal: Terminal,
  address: string,
  options: JoinOptions,
): Promise<number> {
  const data = options.data ?? `.data/${options.name}`;
  const file = `${data.replace(/\/+$/, "")}.yaml`;
  if (!existsSync(file)) {
    const text = await joinCluster(address, { ...options, data });
    await writeWhole(file, text);
    await write(
      terminal.err,
      `${options.name} has joined the cluster; its cluster file is ${file}\n`,
    );
  }
  return serve(terminal, { ...options, data, config: file, node: options.name });
}

/** Adds the member, unless an earlier attempt has done so. Returns its cluster file. */
async function joinCluster(
  address: string,
  options: JoinOptions & { readonly data: string },
): Promise<string> {
  const { name, client, peer, data, zone, region, readReplica = false } = options;
  const learner = readReplica || options.learner === true;
  const role = readReplica ? "read-replica" : "voter";
  const call = { timeoutMs: timeoutOf(options) };
  const { AdminEndpoint, connectAdmin } = await import("@holdfast/client");
  using node = new AdminEndpoint(address);
  const config = parseClusterConfig(await node.clusterFile(call), address);
  const listen = { client, peer };
  const own = { id: name, client, peer, listen, data, zone, region, role } as const;
  const others = config.nodes.filter(({ id }) => id !== name);
  const text = formatClusterConfig({ ...config, nodes: [...others, own] });
  try {
    parseClusterConfig(text, "options");
  } catch (error) {
    throw new UsageError(`the node's settings are invalid for this cluster: ${messageOf(error)}`);
  }
  // A member that the others reject would stay a learner until an operator removes it.
  const { checkFiles } = await import("@holdfast/server");
  await checkFiles(config, own);

  using admin = connectAdmin(address);
  const members = await admin.members(call);
  if (!members.some((member) => member.name === name && member.peerAddress === peer)) {
    const added = { name, peerAddress: peer, clientAddress: client, learner };
    await admin.change({ kind: "add", ...added }, call);
  }
  return text;
}

/** Writes a file so that a crash leaves all of it or nothing. */
async function writeWhole(path: string, text: string): Promise<void> {
  await makeDirectoryDurably(dirname(path));
  await writeFileDurably(`${path}.new`, text);
  await renameDurably(`${path}.new`, path);
}
