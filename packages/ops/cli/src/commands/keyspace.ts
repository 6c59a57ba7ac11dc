import { byteCount } from "@holdfast/base";
import type { GrpcKeyspaces, KeyspaceDescription, KeyspaceSettings } from "@holdfast/client";
import { confirmByName } from "../confirm-by-name.ts";
import { endpointsOf, type GlobalOptions, timeoutOf, wholeNumber } from "../global-options.ts";
import { printable } from "../output/printable.ts";
import { showResult } from "../output/show-result.ts";
import { table } from "../output/table.ts";
import { absentLines } from "../status/absent-keyspaces.ts";
import { healthText, keyspaceLosses, keyspaceTable } from "../status/keyspace-status.ts";
import type { Terminal } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";
import { keyspacesAt } from "../with-client.ts";

export interface SettingsOptions extends GlobalOptions {
  readonly replicas?: string | undefined;
  readonly quota?: string | undefined;
  readonly leaderZone?: string | undefined;
  readonly rateLimit?: string | undefined;
  readonly users?: string | undefined;
}

export async function keyspaceCreate(
  terminal: Terminal,
  name: string,
  options: SettingsOptions,
): Promise<number> {
  const timeoutMs = options.timeout === undefined ? undefined : timeoutOf(options);
  const settings = { ...settingsOf(options), timeoutMs, replicas: Number(options.replicas ?? 3) };
  const created = await (await keyspacesOf(terminal, options)).create(name, settings);
  const nodes = created.nodes.toSorted().join(", ");
  return showResult(terminal, options, created, `created keyspace ${name} on ${nodes}\n`);
}

export async function keyspaceList(terminal: Terminal, options: GlobalOptions): Promise<number> {
  const placement = await (await keyspacesOf(terminal, options)).placement();
  const { keyspaces, absent } = placement;
  const none = "only the default keyspace exists; run holdfast keyspace create NAME to add one\n";
  const text = keyspaces.length === 0 ? none : keyspaceTable(terminal, keyspaces);
  return showResult(terminal, options, { keyspaces, absent }, text + absentLines(placement));
}

export async function keyspaceDescribe(
  terminal: Terminal,
  name: string,
  options: GlobalOptions,
): Promise<number> {
  const keyspace = await (await keyspacesOf(terminal, options)).describe(name);
  return showResult(terminal, options, keyspace, details(terminal, keyspace));
}

export async function keyspaceUpdate(
  terminal: Terminal,
  name: string,
  options: SettingsOptions,
): Promise<number> {
  const settings = settingsOf(options);
  if (Object.values(settings).every((value) => value === undefined))
    throw new UsageError(
      "specify at least one of --quota, --leader-zone, --rate-limit and --users",
    );
  const updated = await (await keyspacesOf(terminal, options)).update(name, settings);
  return showResult(terminal, options, updated, `updated keyspace ${name}\n`);
}

export async function keyspaceDrop(
  terminal: Terminal,
  name: string,
  options: GlobalOptions & { readonly yes?: boolean | undefined },
): Promise<number> {
  const keyspaces = await keyspacesOf(terminal, options);
  if (options.yes !== true) {
    const { stateBytes } = await keyspaces.describe(name);
    const effect = `this will delete keyspace ${name} and all its data (${byteCount(stateBytes)})`;
    await confirmByName(terminal, name, effect);
  }
  await keyspaces.drop(name);
  return showResult(terminal, options, { dropped: name }, `dropped keyspace ${name}\n`);
}

export async function keyspaceForget(
  terminal: Terminal,
  name: string,
  options: GlobalOptions,
): Promise<number> {
  await (await keyspacesOf(terminal, options)).forget(name);
  return showResult(terminal, options, { forgotten: name }, `forgot keyspace ${name}\n`);
}

/** @throws UsageError */
export function settingsOf({
  quota,
  leaderZone,
  rateLimit,
  users,
}: SettingsOptions): KeyspaceSettings {
  return {
    quotaBytes: quota === undefined ? undefined : quotaBytesOf(quota),
    leaderZone,
    requestsPerSecond:
      rateLimit === undefined ? undefined : wholeNumber("--rate-limit", rateLimit, 0, 1e9),
    users: users?.split(",").flatMap((user) => user.trim() || []),
  };
}

function quotaBytesOf(text: string): number {
  const [, amount, prefix = "", binary] =
    /^(\d+(?:\.\d+)?) ?(?:([KMGT])(I)?)?B?$/.exec(text.toUpperCase()) ?? [];
  const bytes = Number(amount) * (binary ? 1024 : 1000) ** ["", "K", "M", "G", "T"].indexOf(prefix);
  const whole = prefix === "" ? bytes : Math.round(bytes);
  if (Number.isSafeInteger(whole)) return whole;
  throw new UsageError(`--quota expects bytes, or a size such as 500MB or 2GiB, found "${text}"`);
}

function keyspacesOf(terminal: Terminal, options: GlobalOptions): Promise<GrpcKeyspaces> {
  return keyspacesAt(endpointsOf(options, terminal), timeoutOf(options));
}

function details(terminal: Terminal, keyspace: KeyspaceDescription): string {
  const { quotaBytes, requestsPerSecond, users = [] } = keyspace;
  const facts = Object.entries({
    keyspace: `${keyspace.name} (${keyspace.id.toString(16)})`,
    health: healthText(terminal, keyspace),
    replicas: keyspace.replicas,
    "can lose now": keyspaceLosses(keyspace),
    revision: keyspace.revision,
    size: byteCount(keyspace.stateBytes),
    quota: quotaBytes === undefined ? "as in the cluster file" : byteCount(quotaBytes),
    "rate limit": requestsPerSecond === undefined ? "none" : `${requestsPerSecond} requests/s`,
    "leader zone": keyspace.leaderZone ?? "any",
    "bound users": printable(users.join(", ")) || "none",
  }).map(([what, value]) => `${terminal.colours.dim(what.padEnd(13))} ${value}\n`);
  const rows = keyspace.members.map(({ node, zone = "-", role, problem = "-" }) => [
    node,
    zone,
    keyspace.nodes.includes(node) || keyspace.standbys?.includes(node) ? role : `${role}, leaving`,
    printable(problem),
  ]);
  return `${facts.join("")}\n${table(terminal, ["NODE", "ZONE", "ROLE", "PROBLEM"], rows)}`;
}
