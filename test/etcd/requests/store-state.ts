import type { WireRequest, WireResponse } from "../stores/wire-method.ts";

/** What the generators of requests know about the state of both stores, from etcd's responses. */
export class StoreState {
  readonly nodes: number;
  /** The current revision of the store. */
  revision = 1;
  /** The compact revision; 0 before the first compaction. */
  compacted = 0;
  readonly #transactions = new Set<number>();

  constructor(nodes: number) {
    this.nodes = nodes;
  }

  /** Updates the revisions from etcd's response. */
  record({ method, request }: WireRequest, { code, response }: WireResponse): void {
    if (code !== "OK") return;
    const { header } = response as { readonly header?: { readonly revision: string } | null };
    const revision = Number(header?.revision ?? 0);
    if (method === "Txn" && revision > this.revision) this.#transactions.add(revision);
    if (method === "Compact")
      this.compacted = Math.max(this.compacted, Number(request["revision"]));
    this.revision = Math.max(this.revision, revision);
  }

  /**
   * Whether the comparison may compact at `revision`. etcd 3.7.4 can crash after some compactions.
   */
  mayCompact(revision: number): boolean {
    return !this.#transactions.has(revision);
  }
}
