import type { Millis } from "@holdfast/base";
import { HistoryRecorder } from "@holdfast/checker";
import type { Destination } from "@holdfast/replica-host";
import { CallLoops, sharedKey } from "../clients/call-loop.ts";
import { EtcdClients } from "../clients/etcd-clients.ts";
import type { Machine } from "../machine/machine.ts";
import { checkHistory } from "../phases.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";

/**
 * Clients that read and write the same keys of one keyspace. Their history must be linearizable
 * (I14), so they call only machines that no recovery has separated.
 */
export class SharedKeys {
  readonly #cluster: SimulatedCluster;
  readonly #keyspace: Destination | undefined;
  readonly #recorder: HistoryRecorder;
  readonly #loops: CallLoops;
  /** The machines that the clients call. */
  readonly #machines: Machine[];
  /** When the clients lost some of their machines. */
  #splitAt: Millis | undefined;

  /** @param keyspace Default: `default`. */
  constructor(cluster: SimulatedCluster, machines: readonly Machine[], keyspace?: Destination) {
    const { timeline, plan } = cluster;
    this.#cluster = cluster;
    this.#keyspace = keyspace;
    this.#machines = [...machines];
    this.#recorder = new HistoryRecorder({ now: () => timeline.now });
    const dice = cluster.stream("shared keys");
    const own = { ...cluster.clients.workload, machines: this.#machines, history: this.#recorder };
    const clients = new EtcdClients(own, dice, keyspace);
    // A history must begin with keys that do not exist.
    const prefix = `since ${timeline.now}/`;
    this.#loops = new CallLoops(own, dice);
    for (let number = 0; number < plan.workload.etcdClients; number++) {
      this.#loops.begin({
        nameOf: (life) => `${keyspace?.name ?? "default"} ${number}#${life}`,
        call: (name) => {
          const key = prefix + sharedKey(dice.below(plan.workload.keys));
          return clients.getOrPut(name, key, this.#loops.drawTimeout(0.3));
        },
        failed: (name, { message, outcome }) =>
          own.note("a call for a shared key failed", number, `${name}: ${message} (${outcome})`),
      });
    }
  }

  /**
   * Leaves this history to the lost machines, which may still have a quorum, and returns a new one
   * for all others. Call this at most once, when the two sides are cut off from each other.
   */
  split(lost: readonly Machine[]): SharedKeys {
    const others = this.#machines.filter((machine) => !lost.includes(machine));
    this.#splitAt = this.#cluster.timeline.now;
    this.#machines.splice(0, this.#machines.length, ...lost);
    return new SharedKeys(this.#cluster, others, this.#keyspace);
  }

  /** Lets the clients call these machines too. */
  add(machines: readonly Machine[]): void {
    this.#machines.push(...machines);
  }

  /** Stops the clients, and checks their history. Open calls count as having unknown outcomes. */
  finish(): void {
    this.#loops.stop();
    checkHistory(this.#cluster, { history: this.#history });
  }

  /** A call that was open at the split may have got its response from the next generation. */
  get #history(): HistoryRecorder["history"] {
    const splitAt = this.#splitAt ?? Number.POSITIVE_INFINITY;
    return this.#recorder.history.flatMap((operation) => {
      const { client, input, called, returned } = operation;
      if (called > splitAt || returned === undefined || returned <= splitAt) return [operation];
      return input.kind === "get" ? [] : [{ client: `${client} at the split`, input, called }];
    });
  }
}
