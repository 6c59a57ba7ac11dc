import type { StatusSource } from "./cluster/cluster-status.ts";
import { Connection, type ConnectionOptions } from "./connection/connection.ts";
import type { SessionClient } from "./connection/session-client.ts";
import { ClientLeases } from "./leases/client-leases.ts";
import { Holders } from "./locks/holders.ts";
import type { QueueWatch } from "./locks/queue-watch.ts";
import { ClientWorkers } from "./queues/client-workers.ts";
import { ClientWatches, type Watching } from "./watches/client-watches.ts";

export interface HoldfastOptions extends ConnectionOptions {
  /** Without it the client can neither watch nor wait for a lock or an election. */
  readonly watching?: Watching | undefined;
}

/**
 * What a client and all its namespaces share: the connection, and everything that must end with it.
 */
export class ClientResources {
  readonly connection: Connection;
  readonly watches: ClientWatches;
  readonly leases: ClientLeases;
  readonly holders: Holders = new Holders();
  readonly workers: ClientWorkers;
  readonly queueWatches: Map<string, QueueWatch> = new Map();
  readonly #session: SessionClient;
  readonly #nodes: StatusSource;

  constructor(session: SessionClient, nodes: StatusSource, options: HoldfastOptions) {
    this.#session = session;
    this.#nodes = nodes;
    this.connection = new Connection(session, nodes, options);
    this.watches = new ClientWatches(this.connection, session, options.watching);
    this.leases = new ClientLeases(this.connection);
    this.workers = new ClientWorkers(this.connection);
    session.onClusterChanged = (error) => {
      this.connection.lastClusterChange = error;
      this.connection.reads.reset();
      this.watches.fail(error);
      this.leases.abandon(error.message);
    };
  }

  /**
   * Tells the lock functions to stop, and closes the workers. Returns a promise of their end,
   * unless there are none.
   */
  stopFunctions(): Promise<unknown> | undefined {
    const ends = [this.holders.stop(), this.workers.close(this.connection.limits.closeMs)];
    this.watches.failInHolders();
    return ends.some((end) => end !== undefined) ? Promise.all(ends) : undefined;
  }

  async close(): Promise<void> {
    this.connection.markClosed();
    this.holders.abandon();
    // The session sends at the end of the event-loop iteration, so the `lost` signals fire first.
    const closed = this.#session.close(this.leases.revocations());
    this.watches.close();
    this.leases.abandon("the client was closed");
    this.connection.reads.close();
    this.#nodes.close?.();
    await closed;
  }
}
