import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { eventually, type NodeProcess } from "@holdfast/testkit";
import { BECAME_LEADER, MARKED_DEGRADED, Testbed } from "../../performance/gray/testbed.ts";
import { CLIENTS, cutOutgoing } from "../../support/private-network.ts";
import type { Cell } from "./cells.ts";
import { ClientLog, type Endpoints, type Goal, type Store } from "./client-log.ts";
import type { Library } from "./libraries.ts";

/** The leases of the lock holder, who also leads the election, and of the last waiter. */
const [HOLDER, LAST_WAITER] = [1, 2];
const LEASE_SECONDS = 3600;
const BUSY_INTERVAL_MS = 200;
/** Long enough for busy machines. */
const CALL_MS_MAX = 30_000;
const HEALTHY = { holdfast: "/readyz?include=degraded", etcd: "/health" } as const;

/**
 * One store in one cell: a new cluster, its fault, and the writes that its clients wait for. It
 * uses the JSON gateway, which is the same for both stores.
 */
export class StoreSide implements AsyncDisposable {
  readonly store: Store;
  readonly clients: readonly ClientLog[];
  readonly #cell: Cell;
  readonly #bed: Testbed;
  #started = 0;
  #faulty!: NodeProcess;
  /** The leader is first, unless it is the faulty node. */
  #peers!: readonly [NodeProcess, NodeProcess];
  #busyWriter: NodeJS.Timeout | undefined;

  constructor(store: Store, cell: Cell, libraries: readonly Library[], checkout: string) {
    this.store = store;
    this.#cell = cell;
    this.#bed = new Testbed(store, { checkout, hasMachines: cell.fault.needsMachines ?? false });
    this.clients = libraries
      .filter(({ baseline }) => store === "holdfast" || baseline === undefined)
      .flatMap((library) => [
        new ClientLog(store, library, "one"),
        ...(library.hasOneEndpoint ? [] : [new ClientLog(store, library, "all")]),
      ]);
  }

  /**
   * Starts the cluster, and lets clients reach only the node that will be faulty. So every stream
   * starts there, on both stores, whichever endpoint a library would have picked.
   */
  async start(directory: string): Promise<void> {
    await this.#bed.start(directory);
    const { cluster, network } = this.#bed;
    const leader = await cluster.leader();
    const [first, second] = cluster.others(leader) as [NodeProcess, NodeProcess];
    this.#started = Date.now();
    this.#faulty = this.#cell.role === "leader" ? leader : first;
    this.#peers = [this.#cell.role === "leader" ? first : leader, second];
    for (const ID of [HOLDER, LAST_WAITER])
      await this.#call("lease/grant", { ID, TTL: LEASE_SECONDS });
    await this.#transact([
      put("busy"),
      put("quiet"),
      put(`election/${HOLDER}`, HOLDER),
      ...this.#locks.map((lock) => put(`${lock}/${HOLDER}`, HOLDER)),
    ]);
    await network.setFaults(cutOutgoing(CLIENTS, ...this.#peers.map(({ id }) => id)));
  }

  addresses(endpoints: Endpoints): readonly string[] {
    return [this.#faulty, ...(endpoints === "all" ? this.#peers : [])].map(({ client }) => client);
  }

  /** Whether all streams are open, and each lock has a waiter. */
  async haveClientsStarted(): Promise<boolean> {
    if (!this.clients.every(({ hasStarted }) => hasStarted)) return false;
    const range = { key: btoa("locks/"), range_end: btoa("locks0"), count_only: true };
    const { count } = await this.#call<{ count: string }>("kv/range", range);
    return Number(count) === 2 * this.#locks.length;
  }

  /**
   * Lets the clients reach all nodes, and starts the writes to the busy key. It also queues another
   * waiter for each lock, so that a client that loses its place never gets the lock. Then it
   * compacts the history behind the quiet watches.
   *
   * @returns The version of the busy key from which a watch can resume.
   */
  async prepare(): Promise<number> {
    await this.#bed.network.heal();
    const { header } = await this.#transact(
      this.#locks.map((lock) => put(`${lock}/${LAST_WAITER}`, LAST_WAITER)),
    );
    await this.#call("kv/compaction", { revision: header.revision, physical: true });
    const version = await this.#writeBusyKey();
    this.#busyWriter = setInterval(() => {
      // The key's version counts the applied writes, so a failed one leaves no gap.
      this.#transact([put("busy")], this.#peers[1]).catch(() => undefined);
    }, BUSY_INTERVAL_MS);
    return version;
  }

  /** Whether the connection attempts that `start` blocked have succeeded. */
  async areClientsConnected(): Promise<boolean> {
    const [a, b] = this.#peers.map(({ client }) => client);
    const filter = ["state", "syn-sent", `( dst ${a} or dst ${b} )`];
    return (await promisify(execFile)("ss", ["-Htn", ...filter])).stdout === "";
  }

  /** On a busy machine, the leader can change without a fault. */
  async hasNewLeader(): Promise<boolean> {
    return (await this.#bed.logged(BECAME_LEADER)).some(({ at }) => at > this.#started);
  }

  inject(): Promise<void> {
    const [a, b] = this.#peers;
    return this.#cell.fault.inject(this.#bed, this.#faulty, [a.id, b.id]);
  }

  heal(): Promise<void> {
    return this.#cell.fault.heal(this.#bed, this.#faulty);
  }

  /** Whether all nodes are healthy, and none is degraded. */
  async hasRecovered(): Promise<boolean> {
    for (const { client } of this.#bed.cluster.nodes) {
      const signal = AbortSignal.timeout(CALL_MS_MAX);
      const response = await fetch(`http://${client}${HEALTHY[this.store]}`, { signal });
      await response.text();
      if (!response.ok) return false;
    }
    return true;
  }

  /** Writes both watched keys, proclaims, and releases the locks. */
  async finish(): Promise<Goal["versions"]> {
    const releases = this.#locks.map((lock) => ({
      request_delete_range: { key: btoa(`${lock}/${HOLDER}`) },
    }));
    const writes = [put("quiet"), put(`election/${HOLDER}`, HOLDER), ...releases];
    await eventually(() => this.#transact(writes, this.#peers[1]), { what: "the last writes" });
    return { busy: await this.#writeBusyKey(), quiet: 2, observer: 2, lock: 1 };
  }

  /** The elections and degraded marks since `onset`, as evidence of what the fault did. */
  async reactions(onset: number): Promise<readonly string[]> {
    const pattern = new RegExp(`${BECAME_LEADER.source}|${MARKED_DEGRADED.source}`);
    return (await this.#bed.logged(pattern))
      .filter(({ at }) => at >= onset)
      .map(({ node, at, text }) => `${node} after ${at - onset} ms: ${text}`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    clearInterval(this.#busyWriter);
    await this.#bed[Symbol.asyncDispose]();
  }

  get #locks(): readonly string[] {
    return this.clients
      .filter(({ streams }) => streams.includes("lock"))
      .map(({ id }) => `locks/${id}`);
  }

  /** Resolves with the key's new version. */
  async #writeBusyKey(): Promise<number> {
    const request = { key: btoa("busy"), prev_kv: true };
    const write = () =>
      this.#call<{ prev_kv: { version: string } }>("kv/put", request, this.#peers[1]);
    const { prev_kv } = await eventually(write, { what: "a write to the busy key" });
    return Number(prev_kv.version) + 1;
  }

  #transact(success: readonly object[], node?: NodeProcess) {
    return this.#call<{ header: { revision: string } }>("kv/txn", { success }, node);
  }

  async #call<Result>(path: string, body: object, node = this.#faulty): Promise<Result> {
    const response = await fetch(`http://${node.client}/v3/${path}`, {
      method: "POST",
      body: JSON.stringify(body),
      signal: AbortSignal.timeout(CALL_MS_MAX),
    });
    if (!response.ok) throw new Error(`${this.store}: ${path}: ${await response.text()}`);
    return (await response.json()) as Result;
  }
}

function put(key: string, lease = 0): object {
  return { request_put: { key: btoa(key), value: btoa("value"), lease } };
}
