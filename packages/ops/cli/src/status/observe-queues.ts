import { messageOf } from "@holdfast/base";
import type { Metrics, QueuesObservation } from "@holdfast/health";

const QUEUE_USAGE = /^holdfast_limit_used_ratio\{keyspace="([^"]+)",limit="queues"\}$/;

/**
 * Lists the queues of the keyspaces that have any, according to the nodes' metrics. The metrics
 * themselves may lack the names.
 *
 * @param only a keyspace; by default, all
 */
export function observeQueues(
  endpoints: readonly string[],
  metrics: readonly Metrics[],
  { only, timeoutMs }: { readonly only: string | undefined; readonly timeoutMs: number },
): Promise<readonly QueuesObservation[]> {
  const used = metrics
    .flatMap((ofNode) => [...ofNode])
    .flatMap(([series, share]) => (share > 0 && QUEUE_USAGE.exec(series)?.[1]) || []);
  const keyspaces = [...new Set(used)].filter((name) => name === (only ?? name)).sort();
  return Promise.all(
    keyspaces.map(async (keyspace) => {
      const { connect } = await import("@holdfast/client");
      try {
        const options = { keyspace, timeoutMs, callTimeoutMs: timeoutMs };
        await using store = await connect(endpoints, options);
        return { keyspace, queues: await Array.fromAsync(store.queues()) };
      } catch (failure) {
        return { keyspace, queues: [], failure: messageOf(failure) };
      }
    }),
  );
}
