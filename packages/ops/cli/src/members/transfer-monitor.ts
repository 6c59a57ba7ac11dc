import { HoldfastError, transferText } from "@holdfast/base";
import type { SnapshotTransferReport } from "@holdfast/client";
import { snapshotTransfers, transferKey } from "@holdfast/health";
import { queryNodes } from "../status/query-cluster.ts";

/** The interval between two queries, and so between two lines about one transfer, in ms. */
const POLL_MS = 3_000;

/** Shows the cluster's snapshot transfers while a command waits, and detects their progress. */
export class TransferMonitor {
  readonly #endpoints: () => readonly string[];
  readonly #timeoutMs: number;
  readonly #show: (line: string) => unknown;
  /** The bytes of each transfer at the last query. */
  #bytes = new Map<string, number>();
  #polledAt = performance.now();

  constructor(
    endpoints: () => readonly string[],
    timeoutMs: number,
    show: (line: string) => unknown,
  ) {
    this.#endpoints = endpoints;
    this.#timeoutMs = timeoutMs;
    this.#show = show;
  }

  /**
   * Call this in each round of a wait. If a query is due, shows a line for each transfer, and
   * returns whether any has moved since the last query. Otherwise returns false.
   */
  async poll(): Promise<boolean> {
    if (performance.now() - this.#polledAt < POLL_MS) return false;
    const transfers = await this.#query();
    this.#polledAt = performance.now();
    const before = this.#bytes;
    this.#bytes = new Map(transfers.map((one) => [transferKey(one), one.bytes]));
    for (const transfer of transfers) await this.#show(transferLine(transfer));
    // A lower count is progress too: the transfer has restarted, for example from a new leader.
    return [...this.#bytes].some(([key, bytes]) => bytes > 0 && bytes !== before.get(key));
  }

  async #query(): Promise<readonly SnapshotTransferReport[]> {
    try {
      return snapshotTransfers((await queryNodes(this.#endpoints(), this.#timeoutMs)).nodes);
    } catch (failure) {
      // If the failure lasts, the command's own requests report it.
      if (failure instanceof HoldfastError) return [];
      throw failure;
    }
  }
}

function transferLine(transfer: SnapshotTransferReport): string {
  const { keyspace, sender, receiver } = transfer;
  const what = keyspace === "default" ? "a snapshot" : `a snapshot of ${keyspace}`;
  const verb = transfer.missingBytes === undefined ? "is receiving" : "cannot receive";
  return `${receiver} ${verb} ${what} from ${sender}: ${transferText(transfer)}`;
}
