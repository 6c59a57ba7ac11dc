import type { LookupAddress } from "node:dns";
import { lookup, Resolver } from "node:dns/promises";
import { readFile } from "node:fs/promises";
import { isIP } from "node:net";
import { hostname } from "node:os";
import * as timers from "node:timers";
import { codeOf } from "../error.ts";
import { Semaphore } from "../semaphore.ts";

// Tests of applications may replace these functions.
const { setTimeout } = timers;

/** How long a DNS server may take for the first attempt of a query, in ms. */
const QUERY_MS = 2_000;
const QUERY_ATTEMPTS = 2;
/**
 * After the IPv4 addresses, how long those of IPv6 may take, in ms. Some servers never send them.
 */
const IPV6_WAIT_MS = 50;
/** The names that the system may know without the hosts file and without DNS. */
const LOCAL_NAME = /(^|\.)localhost$|^[^.]+\.local$/;
const UNANSWERED: readonly string[] = ["ETIMEOUT", "ESERVFAIL"];

/** `getaddrinfo` keeps a thread that the disk needs too, and nothing can cancel it. */
const systemLookups = new Semaphore(1);

/**
 * Finds the addresses of a name. On Linux, it reads the hosts file and asks DNS without a thread.
 * It asks the system only for names that both lack, because the system may have further sources.
 *
 * @throws Error with the code ENOTFOUND if the name does not exist, otherwise with another code
 */
export async function queryName(name: string): Promise<readonly LookupAddress[]> {
  if (process.platform !== "linux") return lookup(name, { all: true });
  const listed = inHostsFile(await textOf("/etc/hosts"), name);
  if (listed.length > 0) return listed;
  const rewritten = rewrittenName(process.env["HOLDFAST_DNS_REWRITE"] ?? "", name);
  const preferred = rewritten === undefined ? [] : await searchDns(rewritten);
  if (preferred.length > 0) return preferred;
  const isLocal = LOCAL_NAME.test(name) || name === hostname();
  const found = isLocal ? [] : await searchDns(name);
  return found.length > 0 ? found : systemLookups.run(() => lookup(name, { all: true }));
}

/**
 * Returns the name to ask DNS for first, by a rule `DOMAIN=OTHER_DOMAIN`; `undefined` if the rule
 * does not apply. On Kubernetes it leads from a pod to a service, whose address no cache outdates.
 */
export function rewrittenName(rule: string, name: string): string | undefined {
  const [from, to] = rule.toLowerCase().split("=");
  return from && to && name.endsWith(`.${from}`) ? name.slice(0, -from.length) + to : undefined;
}

/** Returns the addresses that a text in the format hosts(5) has for a name in lower case. */
export function inHostsFile(text: string, name: string): readonly LookupAddress[] {
  return wordsByLine(text).flatMap(([address = "", ...names]) => {
    const family = names.includes(name) ? isIP(address) : 0;
    return family === 0 ? [] : { address, family };
  });
}

/** Returns the names to ask DNS for, in order, by a text in the format resolv.conf(5). */
export function searchedNames(text: string, name: string): readonly string[] {
  if (name.endsWith(".")) return [name];
  const lines = wordsByLine(text);
  const [, ...domains] = lines.findLast(([word]) => word === "search" || word === "domain") ?? [];
  const dots = lines.flat().findLast((word) => word.startsWith("ndots:")) ?? "ndots:1";
  const longer = domains.filter((domain) => domain !== ".").map((domain) => `${name}.${domain}`);
  const isQualified = name.split(".").length > Number(dots.slice("ndots:".length));
  return isQualified ? [name, ...longer] : [...longer, name];
}

async function searchDns(name: string): Promise<readonly LookupAddress[]> {
  let unanswered: unknown;
  for (const searched of searchedNames(await textOf("/etc/resolv.conf"), name)) {
    // A later search domain may have another machine with this name.
    if (codeOf(unanswered) === "ETIMEOUT" && searched !== name) continue;
    const responses = await askDns(searched);
    const found = responses.flatMap((each) => (each.status === "fulfilled" ? each.value : []));
    if (found.length > 0) return found.map((address) => ({ address, family: isIP(address) }));
    const [ipv4] = responses;
    if (ipv4.status === "rejected" && UNANSWERED.includes(codeOf(ipv4.reason)))
      unanswered = ipv4.reason;
  }
  if (unanswered !== undefined) throw unanswered;
  return [];
}

function askDns(name: string) {
  // A new resolver reads the current servers, and has no cache.
  const resolver = new Resolver({ timeout: QUERY_MS, tries: QUERY_ATTEMPTS });
  const ipv4 = resolver.resolve4(name).then((addresses) => {
    if (addresses.length > 0) setTimeout(() => resolver.cancel(), IPV6_WAIT_MS).unref();
    return addresses;
  });
  return Promise.allSettled([ipv4, resolver.resolve6(name)]);
}

function wordsByLine(text: string): readonly (readonly string[])[] {
  return text
    .toLowerCase()
    .split("\n")
    .map((line) => line.replace(/[#;].*/, "").match(/\S+/g) ?? []);
}

function textOf(path: string): Promise<string> {
  return readFile(path, "utf8").catch(() => "");
}
