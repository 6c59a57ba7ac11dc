import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { STARTS_WITHIN_MS } from "@holdfast/testkit";
import { THIS_CHECKOUT } from "../../performance/load-process.ts";
import type { Cell } from "./cells.ts";
import type { Outcome, Store } from "./client-log.ts";
import { ClientProgram } from "./client-program.ts";
import type { Library } from "./libraries.ts";
import { StoreSide } from "./store-side.ts";

export interface CellOptions {
  readonly libraries: readonly Library[];
  /** Keeps the output of the nodes and the programs. Its previous content is deleted. */
  readonly directory: string;
  /** The built checkout with the server and the SDK. Default: this one. */
  readonly checkout?: string | undefined;
}

export interface RunResult {
  readonly outcomes: readonly Outcome[];
  readonly stores: readonly {
    readonly store: Store;
    /** From the end of the fault until all nodes were healthy; missing if they never were. */
    readonly recoveryMs: number | undefined;
    readonly reactions: readonly string[];
  }[];
}

const ATTEMPTS_MAX = 5;
const POLL_MS = 250;
/** Seven programs start at once, and a node that they stall stays degraded for 10 s or more. */
const START_MS_MAX = 2 * STARTS_WITHIN_MS;
/** Includes the 10 s for which a degraded mark outlasts its fault. */
const RECOVERY_MS_MAX = 30_000;
/** A stream that delivers nothing for this long after the recovery has stalled. */
const DELIVERY_MS_MAX = 20_000;
/** The puts that may be in flight when the fault begins count too. */
const IN_FLIGHT_MS = 1000;

/**
 * A lease is renewed after a third of its TTL. If a fault prevents renewals, the rest must outlast
 * it and a reconnect, or chance would decide whether the lease expires.
 */
const ttlSecondsFor = ({ fault, seconds }: Cell): number =>
  fault.allowsRenewals ? 10 : Math.max(30, 2.5 * seconds);

/**
 * Runs a cell on new clusters of Holdfast and etcd. Both take each step at the same time, so that
 * the machine's noise and the phase of the clients' timers affect them alike.
 *
 * @throws Error if the clients do not start, or if a program exits.
 */
export async function runCell(cell: Cell, options: CellOptions): Promise<RunResult> {
  for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
    await rm(options.directory, { recursive: true, force: true });
    const run = new CellRun(cell, options);
    try {
      if (await run.prepare()) return await run.measure();
    } finally {
      await run.stop();
    }
  }
  throw new Error(`a leader changed before the fault, in each of ${ATTEMPTS_MAX} attempts`);
}

class CellRun {
  readonly #cell: Cell;
  readonly #libraries: readonly Library[];
  readonly #directory: string;
  readonly #checkout: string;
  readonly #sides: readonly StoreSide[];
  readonly #programs = new Map<string, ClientProgram>();

  constructor(cell: Cell, { libraries, directory, checkout = THIS_CHECKOUT }: CellOptions) {
    this.#cell = cell;
    this.#libraries = libraries;
    this.#directory = directory;
    this.#checkout = checkout;
    this.#sides = (["holdfast", "etcd"] as const).map(
      (store) => new StoreSide(store, cell, libraries, checkout),
    );
  }

  /** Resolves with whether the nodes still have the roles that the cell needs. */
  async prepare(): Promise<boolean> {
    await this.#onBoth((side) => side.start(join(this.#directory, side.store)));
    for (const library of this.#libraries) this.#startProgram(library);
    const hasNewLeader = async () =>
      (await this.#onBoth((side) => side.hasNewLeader())).includes(true);
    await this.#onBoth((side) =>
      this.#require(side, "start", async () => (await hasNewLeader()) || side.haveClientsStarted()),
    );
    if (await hasNewLeader()) return false;
    await this.#onBoth(async (side) => {
      const version = await side.prepare();
      await this.#require(side, "connect to all nodes", () => side.areClientsConnected());
      await this.#require(side, "receive an event after the compaction", () =>
        side.clients.every((log) => log.version("busy") >= version || log.hasEnded("busy")),
      );
      await this.#require(side, "find all nodes healthy", () => side.hasRecovered());
    });
    return !(await hasNewLeader());
  }

  async measure(): Promise<RunResult> {
    const onset = Date.now();
    await this.#onBoth((side) => side.inject());
    await setTimeout(1000 * this.#cell.seconds);
    await this.#onBoth((side) => side.heal());
    const healed = Date.now();
    // The streams must also survive the node's return to normal service.
    const recoveries = await this.#onBoth(async (side) =>
      (await this.#holds(() => side.hasRecovered(), RECOVERY_MS_MAX))
        ? Date.now() - healed
        : undefined,
    );
    const times = { start: onset - IN_FLIGHT_MS, healed, end: Date.now() };
    const goals = await this.#onBoth(async (side) => {
      const goal = { ...times, versions: await side.finish() };
      await this.#holds(() => side.clients.every((log) => log.isSettled(goal)), DELIVERY_MS_MAX);
      return { side, goal };
    });
    return {
      outcomes: goals.flatMap(({ side, goal }) => side.clients.map((log) => log.outcome(goal))),
      stores: await this.#onBoth(async (side) => ({
        store: side.store,
        recoveryMs: recoveries[this.#sides.indexOf(side)],
        reactions: await side.reactions(onset),
      })),
    };
  }

  async stop(): Promise<void> {
    const parts = [...this.#programs.values(), ...this.#sides];
    await Promise.all(parts.map((part) => part[Symbol.asyncDispose]()));
    for (const [name, { output }] of this.#programs)
      await writeFile(join(this.#directory, `${name}.log`), output);
    for (const { store } of this.#sides) {
      for (const data of ["n1", "n2", "n3"])
        await rm(join(this.#directory, store, data), { recursive: true, force: true });
    }
  }

  #startProgram(library: Library): void {
    const clients = this.#sides.flatMap((side) =>
      side.clients
        .filter((log) => log.library === library)
        .map((log) => [log, side.addresses(log.endpoints)] as const),
    );
    const options = { ttlSeconds: ttlSecondsFor(this.#cell), checkout: this.#checkout };
    this.#programs.set(library.name, new ClientProgram(library, clients, options));
  }

  /** Waits for both sides even if one fails, so that nothing starts after the clean-up. */
  async #onBoth<Result>(step: (side: StoreSide) => Promise<Result>): Promise<readonly Result[]> {
    const steps = this.#sides.map(step);
    await Promise.allSettled(steps);
    return Promise.all(steps);
  }

  /** Unlike `eventually`, this fails as soon as a program exits, and tolerates the timeout. */
  async #holds(condition: () => boolean | Promise<boolean>, withinMs: number): Promise<boolean> {
    for (const end = Date.now() + withinMs; Date.now() < end; await setTimeout(POLL_MS)) {
      for (const program of this.#programs.values()) program.read();
      if (await Promise.resolve(condition()).catch(() => false)) return true;
    }
    return false;
  }

  async #require(side: StoreSide, what: string, condition: () => boolean | Promise<boolean>) {
    if (!(await this.#holds(condition, START_MS_MAX)))
      throw new Error(`the clients of ${side.store} did not ${what}; see ${this.#directory}`);
  }
}
