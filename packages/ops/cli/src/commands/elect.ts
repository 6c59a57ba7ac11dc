import type { Entry, Holdfast } from "@holdfast/client";
import { EXIT } from "../exit-codes.ts";
import { type GlobalOptions, wholeNumber } from "../global-options.ts";
import { entryJson } from "../output/etcd-json.ts";
import { printable } from "../output/printable.ts";
import { listenForStopSignal, untilAborted } from "../stop-signals.ts";
import { type Terminal, write } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";
import { withStore } from "../with-client.ts";

export interface ElectOptions extends GlobalOptions {
  readonly listen?: boolean | undefined;
  readonly ttl?: string | undefined;
}

/** One day. */
const TTL_SECONDS_MAX = 86_400;

/**
 * Campaigns for leadership and holds it until a stop signal or its loss. With `--listen` it only
 * prints each leader.
 */
export function elect(
  terminal: Terminal,
  name: string,
  value: string | undefined,
  options: ElectOptions,
): Promise<number> {
  const { listen = false } = options;
  if (listen === (value !== undefined)) {
    throw new UsageError("specify either a VALUE to campaign with, or --listen");
  }
  return withStore(terminal, options, async (store) => {
    using stop = listenForStopSignal();
    try {
      if (value === undefined)
        return await observe(terminal, store, { name, options, signal: stop.signal });
      return await campaign(terminal, store, { name, value, options, signal: stop.signal });
    } catch (error) {
      if (stop.signal.aborted) return listen ? EXIT.ok : stop.exitStatus();
      throw error;
    }
  });
}

interface ElectionCommand {
  readonly name: string;
  readonly options: ElectOptions;
  readonly signal: AbortSignal;
}

async function campaign(
  terminal: Terminal,
  store: Holdfast,
  { name, value, options, signal }: ElectionCommand & { readonly value: string },
): Promise<number> {
  const ttlSeconds = wholeNumber("--ttl", options.ttl ?? "10", 2, TTL_SECONDS_MAX);
  await using leadership = await store.campaign(name, value, { ttlSeconds, signal });
  await write(terminal.out, `${printable(leadership.key)}\t${printable(value)}\n`);
  await untilAborted(leadership.lost, signal);
  if (signal.aborted) return EXIT.ok;
  await write(terminal.err, "error LEASE_LOST: another process may be the leader now\n");
  return EXIT.unavailable;
}

async function observe(
  terminal: Terminal,
  store: Holdfast,
  { name, options, signal }: ElectionCommand,
): Promise<number> {
  for await (const leader of store.observe(name, { signal })) {
    await write(terminal.out, `${leaderLine(leader, options)}\n`);
  }
  return EXIT.ok;
}

function leaderLine(leader: Entry | undefined, { output }: GlobalOptions): string {
  if (output === "json") {
    return JSON.stringify(leader === undefined ? {} : { kv: entryJson(leader) });
  }
  if (leader === undefined) return "no leader";
  return `${printable(leader.keyBytes)}\t${printable(leader.value)}`;
}
