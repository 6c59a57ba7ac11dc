import {
  type ClusterId,
  damageIn,
  FIRST_GROUP,
  hexId,
  messageOf,
  type StoreId,
} from "@holdfast/base";
import {
  type Keyspace,
  type KeyspaceHost,
  Keyspaces,
  type LocalKeyspace,
} from "@holdfast/keyspaces";
import { DEFAULT_OPERATION_LIMITS } from "@holdfast/protocol/commands";
import { type Membership, NO_MEMBERSHIP } from "@holdfast/raft";
import { BuildTooOldError, type Replica, type ReplicaParts } from "@holdfast/replica";
import { ADMISSION_LIMITS, KvService, ReplicaCalls } from "@holdfast/service";
import { rowLayout } from "@holdfast/state-machine";
import type { Files } from "@holdfast/storage";
import type { Boot } from "@holdfast/storage/faults";
import type { Workload } from "../clients/workload.ts";
import type { Dice } from "../dice.ts";
import { ControllerChecker } from "../invariants/controller-checker.ts";
import type { Machine } from "../machine/machine.ts";
import { isOfDisk } from "../machine/machine-disk.ts";
import { NEXT_LEVEL, type Plan } from "../plan/plan.ts";
import { ensure, Violation } from "../violation.ts";
import { GroupRecord } from "./group-record.ts";
import { KeyspaceClients } from "./keyspace-clients.ts";
import { catalogueIn, type LoggedCatalogue } from "./logged-catalogue.ts";
import { type FoundStore, openStore, storeAt } from "./store-disk.ts";

/** A keyspace from its creation on, also after its drop. */
export interface Tenant {
  readonly group: GroupRecord;
  readonly clients: KeyspaceClients;
}

/** Runs `Keyspaces` in all processes, gives each keyspace clients, and checks what the nodes do to its stores. */
export class SimulatedKeyspaces {
  /** The latest committed one. */
  catalogue: LoggedCatalogue = catalogueIn(NO_MEMBERSHIP);
  readonly tenants: Map<ClusterId, Tenant> = new Map();
  readonly controller: ControllerChecker;
  /** The stores that a fault has damaged or set back in time. */
  readonly harmed: Set<StoreId> = new Set();
  /** The host of each machine's latest process. */
  readonly hosts: Map<Machine, KeyspaceHost> = new Map();
  readonly #plan: Plan;
  readonly #workload: Workload;
  readonly #dice: Dice;
  readonly #system = new GroupRecord((membership) => this.#committed(membership));
  #hasClients = true;

  constructor(plan: Plan, workload: Workload, dice: Dice) {
    this.#plan = plan;
    this.#workload = workload;
    this.#dice = dice;
    this.controller = new ControllerChecker(plan, workload.timeline, workload.marks);
  }

  /** The keyspaces in the catalogue. */
  get present(): readonly (Tenant & { readonly keyspace: Keyspace })[] {
    this.#system.observe();
    return this.catalogue.keyspaces.map((keyspace) => ({ keyspace, ...this.#tenant(keyspace) }));
  }

  /** Creates the keyspaces of a process, as `packages/server` does. */
  attach(machine: Machine, system: Replica, parts: ReplicaParts, boot: Boot): Keyspaces {
    const { self, clock, eventLoop, random, logger, membershipCodec, options } = parts;
    const { segmentBytes } = this.#plan;
    const { process } = machine;
    const checked = (check: () => void): void => {
      try {
        if (machine.process === process) check();
      } catch (failure) {
        this.#workload.failed(failure);
      }
    };
    const host: KeyspaceHost = {
      ...{ self, clock, eventLoop, random, logger, membershipCodec },
      observe: {
        ...parts.observe,
        snapshotEnded: ({ isComplete }) => {
          if (isComplete) this.#workload.marks.hit("snapshot of a keyspace");
        },
      },
      files: watched(boot.files, (store, suffix) => checked(() => this.#checkLoss(store, suffix))),
      options: () => options,
      openDisk: (directory, own) =>
        openStore(boot, directory, { segmentBytes, clock, logger: own }),
    };
    const keyspaces = new Keyspaces(system, host);
    this.hosts.set(machine, host);
    this.#system.add(machine, system);
    system.onChange((status) =>
      checked(() => {
        this.observe();
        this.controller.changed(system, status);
      }),
    );
    keyspaces.onReplica((local) => {
      const { replica } = local;
      this.#system.observe();
      const { group, clients } = this.#tenant(local.keyspace);
      const calls = new ReplicaCalls({ clock, replica, limits: ADMISSION_LIMITS });
      const [limits, layout] = [DEFAULT_OPERATION_LIMITS, rowLayout(FIRST_GROUP)];
      clients.services.set(replica, new KvService({ replica, calls, limits, layout }));
      checked(() => group.add(machine, replica));
      replica.onChange(() => checked(() => group.observe()));
      replica.onFailure((failure) => checked(() => this.#checkFailure(machine, local, failure)));
      return () => undefined;
    });
    return keyspaces;
  }

  /** Call this often, and before a process ends. */
  observe(): void {
    this.#system.observe();
    for (const { group } of this.tenants.values()) group.observe();
  }

  stopClients(): void {
    this.#hasClients = false;
    for (const { clients } of this.tenants.values()) clients.callers.stop();
  }

  #committed(membership: Membership): void {
    this.catalogue = catalogueIn(membership);
    for (const keyspace of this.catalogue.keyspaces) this.#tenant(keyspace);
    for (const id of this.catalogue.dropped) this.tenants.get(id)?.clients.callers.stop();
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

  /** A replica may stop only because of a failed or damaged disk, or an old build. */
  #checkFailure(machine: Machine, { directory }: LocalKeyspace, cause: unknown): void {
    const store = storeAt(directory);
    if (machine.diskFailed && isOfDisk(cause))
      return this.#workload.marks.hit("write of a keyspace failed");
    if (store && this.harmed.has(store.storeId) && damageIn(cause) !== undefined) return;
    if (cause instanceof BuildTooOldError && machine.readsLevel < NEXT_LEVEL) return;
    throw new Violation("stop", `${directory} on ${machine.name}: ${messageOf(cause)}`, { cause });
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
      return marks.hit("damaged store set aside");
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

/** Calls `losing` before a store gets a suffix or is deleted. As on a real disk, a crash may interrupt the deletion. */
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
