import type { ClusterId } from "@holdfast/base";
import type { AbsentKeyspace, Keyspace } from "@holdfast/keyspaces";
import type { Membership } from "@holdfast/raft";

export interface LoggedCatalogue {
  readonly keyspaces: readonly Keyspace[];
  readonly dropped: readonly ClusterId[];
  readonly drained: readonly string[];
  readonly absent?: readonly AbsentKeyspace[];
}

/**
 * Reads the catalogue in a membership of the system group, without the code that the simulator
 * tests.
 */
export function catalogueIn({ catalogue }: Membership): LoggedCatalogue {
  return catalogue === undefined
    ? { keyspaces: [], dropped: [], drained: [] }
    : JSON.parse(catalogue);
}
