import { AsyncLocalStorage } from "node:async_hooks";
import { SeededRandom } from "@holdfast/base";
import { CLIENT_LIMITS } from "../src/core/base/client-limits.ts";
import { SessionClient } from "../src/core/connection/session-client.ts";
import { Holdfast } from "../src/core/holdfast.ts";
import { FUNCTION_TRACKER } from "../src/node/function-tracker.ts";
import { N1, runToEnd } from "./client-fixture.ts";
import { ManualTime } from "./manual-time.ts";
import { MemoryCluster } from "./memory-cluster.ts";
import { ScriptedNodes } from "./scripted-watches.ts";

/** Clients that track their functions, on the keyspaces `default` and `shop`, in virtual time. */
export class TrackedClients {
  readonly time: ManualTime = new ManualTime();
  readonly #clusters = new Map<string, MemoryCluster>();
  #seed = 7;
  readonly store: Holdfast = this.connect();
  /** A separate client, whose calls belong to no function of `store`. */
  readonly rival: Holdfast = this.connect();

  /**
   * No node reports a change to a watch, so a holder learns of a loss from its lease or a write.
   */
  connect(keyspace = "default"): Holdfast {
    const { clock, eventLoop } = this.time;
    const random = new SeededRandom(this.#seed++);
    const session = new SessionClient(
      { clock, eventLoop, random, transport: this.cluster(keyspace) },
      { addresses: [N1], limits: CLIENT_LIMITS },
    );
    session.start();
    const transport = new ScriptedNodes();
    const watching = { deps: { clock, random, transport }, limits: CLIENT_LIMITS };
    const unused = (): never => {
      throw new Error("not used in these tests");
    };
    return new Holdfast(
      session,
      { status: unused },
      { timeoutMs: 5000, keyspace, watching, functions: FUNCTION_TRACKER },
      { admin: unused, open: (name) => this.connect(name) },
    );
  }

  cluster(keyspace = "default"): MemoryCluster {
    return this.#clusters.getOrInsertComputed(keyspace, () => {
      const cluster = new MemoryCluster(this.time, [N1]);
      cluster.clusterIds.set(N1, this.#clusters.size + 1);
      return cluster;
    });
  }

  /** Like Node's timers, this runs the callback in the caller's context. */
  setTimeout(fire: () => void, ms: number): void {
    this.time.clock.timer(ms, AsyncLocalStorage.bind(fire));
  }

  pause(ms: number): Promise<void> {
    return new Promise((resolve) => this.time.clock.timer(ms, resolve));
  }

  /** Ends a lock as its expiry would. */
  async expireLock(name: string): Promise<void> {
    for (const { lease } of (await this.rival.range({ prefix: `${name}/` })).entries)
      await this.rival.revokeLease(lease);
  }
}

/** Runs a test that awaits its calls. */
export function withTrackedClients(run: (clients: TrackedClients) => Promise<void>): Promise<void> {
  const clients = new TrackedClients();
  return runToEnd(clients.time, run(clients));
}
