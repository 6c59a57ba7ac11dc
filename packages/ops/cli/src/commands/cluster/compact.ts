import { endpointsOf, type GlobalOptions, timeoutOf } from "../../global-options.ts";
import { compactJson } from "../../output/etcd-json.ts";
import { showResult } from "../../output/show-result.ts";
import type { Terminal } from "../../terminal.ts";
import { UsageError } from "../../usage-error.ts";
import { withStore } from "../../with-client.ts";

export interface CompactOptions extends GlobalOptions {
  readonly physical?: boolean | undefined;
}

/**
 * Removes the history before a revision. With `physical` it waits until one node has freed the disk
 * space.
 */
export async function compact(
  terminal: Terminal,
  given: string,
  options: CompactOptions,
): Promise<number> {
  const target = Number(given);
  if (!/^\d+$/.test(given) || !Number.isSafeInteger(target)) {
    throw new UsageError(`REV must be a revision, as shown by holdfast status, not ${given}`);
  }
  const { revision } =
    options.physical === true
      ? await compactPhysically(terminal, target, options)
      : await withStore(terminal, options, (store) => store.compact(target));

  return showResult(terminal, options, compactJson(revision), `compacted revision ${target}\n`);
}

/** Sends the compaction to one node, which responds after it has freed its own disk space. */
async function compactPhysically(
  terminal: Terminal,
  revision: number,
  options: GlobalOptions,
): Promise<{ readonly revision: number }> {
  const address = await withStore(terminal, options, async (store) => store.endpoint);
  const { EtcdEndpoint } = await import("@holdfast/client");
  using node = new EtcdEndpoint(address ?? endpointsOf(options, terminal)[0] ?? "");
  return await node.compact(revision, { physical: true, timeoutMs: timeoutOf(options) });
}
