import { call } from "../requests.ts";
import type { GatewayPair } from "./key-state.ts";
import type { ReadOptions } from "./use-chosen.ts";

export interface Range {
  readonly header: { readonly cluster_id: string; readonly revision: string };
  readonly kvs?: readonly GatewayPair[];
  readonly count?: string;
}

export function readRange(request: object, options: ReadOptions): Promise<Range> {
  return call("/v3/kv/range", { ...request, serializable: options.serializable }, options);
}
