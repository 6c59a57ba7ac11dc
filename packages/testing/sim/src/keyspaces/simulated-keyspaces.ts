import { type ClusterId, corruptionIn, hexId, messageOf, type StoreId } from "@holdfast/base";
import type { Keyspace } from "@holdfast/keyspaces";
import { type Membership, NO_MEMBERSHIP } from "@holdfast/raft";
import { BuildTooOldError } from "@holdfast/replica";
import type { OpenReplica } from "@holdfast/replica-host";
import type { Files } from "@holdfast/storage";
import type { Workload } from "../clients/workload.ts";
import type { Dice } from "../dice.ts";
import { ControllerChecker } from "../invariants/controller-checker.ts";
import type { Machine } from "../machine/machine.ts";
import { isOfDisk } from "../machine/machine-disk.ts";
import { NEXT_LEVEL, type Plan } from "../plan/plan.ts";
import { ensure, Violation } from "../violation.ts";
import { type FoundStore, storeAt } from "./found-store.ts";
import { GroupRecord } from "./group-record.ts";
import { KeyspaceClients } from "./keyspace-clients.ts";
import { catalogueIn, type LoggedCatalogue } from "./logged-catalogue.ts";

/** A keyspace from its creation on, also after its drop. */
export interface Tenant {
  readonly group: GroupRecord;
  readonly clients: KeyspaceClients;
}

/** Gives each named keyspace clients, and checks what the nodes do to its stores. */
export class SimulatedKeyspaces {
  /** The latest committed one. */
  catalogue: LoggedCatalogue = catalogueIn(NO_MEMBERSHIP);
  readonly tenants: Map<ClusterId, Tenant> = new Map();
  readonly controller: ControllerChecker;
  /** The stores that a fault has corrupted or set back in time. */
  readonly harmed: Set<StoreId> = new Set();
  readonly #workload: Workload;
  readonly #dice: Dice;
  readonly #system = new GroupRecord((membership) => this.#committed(membership));
  #hasClients = true;
  /** The bound users, by the name of the keyspace. */
  readonly #bound = new Map<string, readonly string[]>();

  constructor(plan: Plan, workload: Workload, dice: Dice) {
    this.#workload = workload;
    this.#dice = dice;
    this.controller = new ControllerChecker(plan, workload.timeline, workload.marks);
  }

  /** The keyspaces in the catalogue. */
  get present(): readonly (Tenant & { readonly keyspace: Keyspace })[] {
    this.#system.observe();
    return this.catalogue.keyspaces.map((keyspace) => ({ keyspace, ...this.#tenant(keyspace) }));
  }

  /** Returns the files for the machine's next process. */
  watch(machine: Machine, files: Files): Files {
    const checked = this.#checkerOf(machine);
    return watched(files, (store, suffix) => checked(() => this.#checkLoss(store, suffix)));
  }

  /** Call this with each replica before it starts. */
  opened(machine: Machine, open: OpenReplica): void {
    const { replica, services } = open;
    const checked = this.#checkerOf(machine);
    if (services.keyspace === undefined) {
      this.#system.add(machine, replica);
      replica.onChange((status) =>
        checked(() => {
          this.observe();
          this.controller.changed(replica, status);
        }),
      );
      return;
    }
    this.#system.observe();
    const { group } = this.#tenant(services.keyspace());
    group.add(machine, replica);
    replica.onChange(() => checked(() => group.observe()));
    replica.onFailure((failure) => checked(() => this.#checkFailure(machine, open, failure)));
  }

  /**
   * Returns a function that runs checks while the current process lives. The node must not catch a
   * violation.
   */
  #checkerOf(machine: Machine): (check: () => void) => void {
    const { lives } = machine;
    return (check) => {
      try {
        if (machine.process !== undefined && machine.lives === lives) check();
      } catch (error) {
        this.#workload.failed(error);
      }
    };
  }

  /** Call this often, and before a process ends. */
  observe(): void {
    this.#system.observe();
    for (const { group } of this.tenants.values()) group.observe();
  }

  /** The operator names the users only once, so a later keyspace must inherit them. */
  mayBind(name: string): boolean {
    return !this.#bound.has(name);
  }

  stopClients(): void {
    this.#hasClients = false;
    for (const { clients } of this.tenants.values()) clients.callers.stop();
  }

  #committed(membership: Membership): void {
    this.catalogue = catalogueIn(membership);
    this.#checkBindings();
    for (const keyspace of this.catalogue.keyspaces) this.#tenant(keyspace);
    for (const id of this.catalogue.dropped) this.tenants.get(id)?.clients.callers.stop();
  }

  /** No drop, creation or restore releases a bound user (I52). */
  #checkBindings(): void {
    const { keyspaces, absent = [] } = this.catalogue;
    for (const [name, users] of this.#bound) {
      const now = [...keyspaces, ...absent].find((each) => each.name === name)?.users;
      ensure(now?.join() === users.join(), "I52", () => `the users of ${name} would get default`);
    }
    for (const { name, users } of keyspaces) if (users !== undefined) this.#bound.set(name, users);
  }

  #tenant(keyspace: Keyspace): Tenant {
    const known = this.tenants.get(keyspace.id);
    if (known !== undefined) return known;
    const group = new GroupRecord((...change) => this.controller.groupChanged(keyspace, ...change));
    const clients = new KeyspaceClients(keyspace, this.#workload, this.#dice);
    if (this.#hasClients) clients.callers.start();
    this.tenants.set(keyspace.id, { group, clients });
    return { group, clients };
  }

  /** A replica may stop only because of a failed or corrupted disk, or an old build. */
  #checkFailure(machine: Machine, { name, replica }: OpenReplica, cause: unknown): void {
    if (machine.diskFailed && isOfDisk(cause))
      return this.#workload.marks.hit("write of a keyspace failed");
    if (this.harmed.has(replica.status().storeId) && corruptionIn(cause) !== undefined) return;
    if (cause instanceof BuildTooOldError && machine.readsLevel < NEXT_LEVEL) return;
    throw new Violation("stop", `${name} on ${machine.name}: ${messageOf(cause)}`, { cause });
  }

  /** Checks I40 when a node deletes a store, or gives it a suffix. */
  #checkLoss({ keyspace, storeId, path }: FoundStore, suffix: string | undefined): void {
    const { marks } = this.#workload;
    this.observe();
    if (this.catalogue.dropped.includes(keyspace)) return marks.hit("dropped store deleted");
    if (suffix !== undefined && suffix !== "temporary") {
      ensure(
        this.harmed.has(storeId),
        "I40",
        () => `a node takes the intact ${path} for ${suffix}`,
      );
      return marks.hit("corrupted store set aside");
    }
    const group = this.tenants.get(keyspace)?.group;
    const { founders = [] } = this.catalogue.keyspaces.find(({ id }) => id === keyspace) ?? {};
    const hasBegun = group !== undefined && group.membership.profiles.length > 0;
    const votes = hasBegun ? group.votes(storeId) : founders.some((one) => one.storeId === storeId);
    ensure(!votes, "I40", () => {
      return `a node deletes ${path}, which votes in the keyspace ${hexId(keyspace)}`;
    });
    marks.hit("removed store deleted");
  }
}

/**
 * Calls `losing` before a store gets a suffix or is deleted. As on a real disk, a crash may
 * interrupt the deletion.
 */
function watched(files: Files, losing: (store: FoundStore, suffix?: string) => void): Files {
  return {
    ...files,
    rename: (from, to) => {
      const [store, suffix] = [storeAt(from), storeAt(to)?.suffix];
      if (store !== undefined && suffix !== undefined && suffix !== "prepared")
        losing(store, suffix);
      return files.rename(from, to);
    },
    removeDirectory: async (path) => {
      const store = storeAt(path);
      if (store !== undefined) losing(store);
      for (const name of await files.list(path)) await files.removeDirectory(`${path}/${name}`);
      await files.removeDirectory(path);
    },
  };
}
