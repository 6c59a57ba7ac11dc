import { HoldfastError, type Millis } from "@holdfast/base";
import type { KeyspaceHost, KeyspaceSettings, Keyspaces } from "@holdfast/keyspaces";
import type { ReplicaCall } from "@holdfast/replica";
import { membersOf } from "../cluster-status.ts";
import type { Dice } from "../dice.ts";
import { writeRestoredStore } from "../keyspaces/restored-store.ts";
import type { SimulatedKeyspaces } from "../keyspaces/simulated-keyspaces.ts";
import type { Machine } from "../machine/machine.ts";
import { isOfDisk } from "../machine/machine-disk.ts";
import type { Situation } from "../marks.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import { CallLostError } from "../wire/unary-wire.ts";

type Request = (keyspaces: Keyspaces, call: ReplicaCall, host: KeyspaceHost) => Promise<unknown>;

/** Creates, changes, drops and restores keyspaces, and drains nodes, through random nodes. */
export class KeyspaceOperator {
  readonly names: readonly string[];
  readonly #cluster: SimulatedCluster;
  readonly #keyspaces: SimulatedKeyspaces;
  readonly #dice: Dice;

  constructor(cluster: SimulatedCluster, keyspaces: SimulatedKeyspaces) {
    this.names = Array.from({ length: cluster.plan.keyspaces }, (_, at) => `k${at + 1}`);
    this.#cluster = cluster;
    this.#keyspaces = keyspaces;
    this.#dice = cluster.stream("keyspace operator");
  }

  /** Resolves at once if the keyspace exists. */
  async create(name: string): Promise<void> {
    if (this.#exists(name)) return;
    await this.request((keyspaces, call) => keyspaces.create(this.#drawSettings(name), call));
  }

  changeAny(): void {
    const dice = this.#dice;
    const name = dice.pick(this.names) as string;
    const settings = this.#drawSettings(name);
    const attempt = (mark: Situation, request: Request): void => {
      this.#cluster.recordFault("keyspaceRequest", `a request for ${name}: ${mark}`);
      this.#try(mark, request);
    };
    if (this.#exists(name)) {
      const update = {
        leaderZone: settings.leaderZone ?? "",
        requestsPerSecond: settings.requestsPerSecond ?? 0,
      };
      if (dice.chance(0.4)) attempt("keyspace dropped", (on, call) => on.drop(name, call));
      else attempt("keyspace updated", (on, call) => on.update(name, update, call));
    } else if (dice.chance(0.6)) {
      attempt("keyspace created again", (on, call) => on.create(settings, call));
    } else {
      attempt("keyspace restored", (on, { deadline }, host) =>
        on.restore(
          settings,
          (...store) => writeRestoredStore(host, ...store),
          deadline - host.clock.now(),
        ),
      );
    }
  }

  /** Drains a node, or ends a drain. */
  drainAny(): void {
    const { drained } = this.#keyspaces.catalogue;
    const isDrained = drained.length === 0 || this.#dice.chance(0.5);
    const all = this.#cluster.machines.map(({ name }) => name);
    const node = this.#dice.pick(isDrained ? all : drained) as string;
    this.#cluster.recordFault("drain", `${node} is ${isDrained ? "to be" : "no longer"} drained`);
    this.#try("node drained", (on, call) => on.drain(node, isDrained, call));
  }

  request(request: Request): Promise<unknown> {
    const { machines, plan, timeline } = this.#cluster;
    const machine = this.#dice.pick(machines) as Machine;
    const { keyspaces, time, host } = machine.process ?? {};
    const timeoutMs: Millis = plan.raft.electionTimeoutMs * this.#dice.logarithmic(1, 10);
    return new Promise((resolve, reject) => {
      const lost = (): void => reject(new CallLostError("no response", "unknown"));
      if (keyspaces === undefined || time === undefined || host === undefined) return lost();
      timeline.after(2 * timeoutMs, lost);
      time.run(() =>
        request(keyspaces, { deadline: time.now() + timeoutMs }, host).then(resolve, reject),
      );
    });
  }

  #try(mark: Situation, request: Request): void {
    this.request(request).then(
      () => this.#cluster.marks.hit(mark),
      (failure: unknown) => {
        if (!(failure instanceof HoldfastError || isOfDisk(failure))) this.#cluster.fail(failure);
      },
    );
  }

  #exists(name: string): boolean {
    return this.#keyspaces.present.some(({ keyspace }) => keyspace.name === name);
  }

  #drawSettings(name: string): KeyspaceSettings {
    const members = membersOf(this.#cluster.machines);
    return {
      name,
      // At the first level, the leader refuses to drop a keyspace with bound users.
      ...(this.#keyspaces.mayBind(name) && { users: [`user of ${name}`] }),
      replicas: members.length >= 5 && this.#dice.chance(0.2) ? 5 : 3,
      leaderZone: this.#dice.chance(0.3) ? this.#dice.pick(members)?.zone : undefined,
      requestsPerSecond: this.#dice.chance(0.3) ? this.#dice.between(1, 5) : undefined,
    };
  }
}
