import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import type { AccessOptions, Entry } from "@holdfast/client";
import { FlagError, type ParsedFlags } from "@holdfast/config/etcd";
import { EtcdReader } from "../import/etcd-reader.ts";

const POLL_MS = 250;

/**
 * etcd's discovery v3: registers this member in another cluster, and waits until as many members
 * have registered as the token's size says. The first ones form the cluster.
 *
 * @param own this member, in the form of `--initial-cluster`
 * @param waiting called once if members are missing
 * @returns the items of `--initial-cluster`
 * @throws FlagError if the service fails, the size is not set, or the cluster is full
 */
export async function discoverMembers(
  flags: ParsedFlags,
  own: string,
  waiting: (message: string) => void,
): Promise<readonly string[]> {
  using service = new EtcdReader(
    flags.list("discovery-endpoints").map((url) => url.replace(/^https?:\/\//, "")),
    accessOf(flags),
    ({ message }) => new FlagError(`--discovery-endpoints: ${message}`),
  );
  const registry = `/_etcd/registry/${flags.text("discovery-token")}`;
  const read = async (prefix: string): Promise<readonly string[]> => {
    const entries: Entry[] = [];
    for await (const page of service.pages(`${registry}/${prefix}`)) entries.push(...page.entries);
    entries.sort((one, other) => one.createRevision - other.createRevision);
    return entries.map(({ value }) => Buffer.from(value).toString());
  };
  const size = Number((await read("_config/size"))[0]);
  if (!Number.isInteger(size) || size < 1) {
    throw new FlagError(
      `--discovery-token: first write the cluster size to ${registry}/_config/size`,
    );
  }
  // A member that starts again finds its own key, and keeps its place.
  await service.put(`${registry}/members/${createHash("sha256").update(own).digest("hex")}`, own);
  let members = await read("members/");
  if (members.length < size)
    waiting(`waiting for discovery: ${members.length} of ${size} members have registered`);
  while (members.length < size) {
    await pause(POLL_MS);
    members = await read("members/");
  }
  const founders = members.slice(0, size);
  if (founders.includes(own)) return founders.flatMap((member) => member.split(","));
  throw new FlagError(
    `--discovery-token: the cluster already has all ${size} members: use a new token, or run holdfast member add`,
  );
}

function accessOf(flags: ParsedFlags): AccessOptions {
  const [ca, cert, key] = ["discovery-cacert", "discovery-cert", "discovery-key"].map((name) =>
    flags.has(name) ? readFileSync(flags.text(name)) : undefined,
  );
  const usesTls =
    (ca ?? cert ?? key) !== undefined ||
    !flags.isOn("discovery-insecure-transport") ||
    flags.text("discovery-endpoints").includes("https://");
  const tls = usesTls && { ca, cert, key };
  return { tls, user: flags.text("discovery-user"), password: flags.text("discovery-password") };
}
