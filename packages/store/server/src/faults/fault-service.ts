import type { Cancel, Clock, Logger, Millis, Random } from "@holdfast/base";
import { PLATFORM } from "@holdfast/base/node";
import {
  ConfigError,
  FAULTS_MS_MAX,
  type Faults,
  type ProcessFault,
  parseFaults,
  parseProcessFault,
} from "@holdfast/config";
import { LinkFaults } from "@holdfast/transport";
import { DiskFaults } from "./disk-faults.ts";

/** The process that runs the nodes of a cluster file, such as `holdfast up`. */
export interface NodeSupervisor {
  /** The nodes that it runs. */
  readonly nodes: readonly string[];
  /** Replaces the fault of a node's process; `undefined` ends it. */
  setFault(node: string, fault: ProcessFault | undefined): void;
}

export interface FaultServiceDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** The names of all other nodes that this node knows. */
  members(): readonly string[];
  /** Kills and pauses processes. Optional: without it, the node rejects such faults. */
  readonly supervisor?: NodeSupervisor | undefined;
}

/**
 * Injects faults into this node: into its links to other members, its disk, its wall clock and its
 * event loop.
 *
 * It exists only in a node that was started with `--enable-faults`.
 */
export class FaultService {
  readonly links: LinkFaults;
  readonly disk: DiskFaults;
  readonly #deps: FaultServiceDeps;
  readonly #wallClock = new WallClockOffset();
  #active: Faults = {};
  #endsAt: Millis = 0;
  #cancel: Cancel = () => undefined;

  /** @param disk Those that the storage of the node uses. */
  constructor(deps: FaultServiceDeps, disk: DiskFaults = new DiskFaults(deps.clock)) {
    this.#deps = deps;
    this.links = new LinkFaults(deps.clock, deps.random);
    this.disk = disk;
  }

  /** The active faults, with the time that they have left. */
  get active(): Faults {
    if (Object.keys(this.#active).length === 0) return {};
    return { ...this.#active, forMs: Math.ceil(this.#endsAt - this.#deps.clock.now()) };
  }

  /**
   * Replaces all faults by those of a JSON text. The caller stalls the event loop after it has
   * responded.
   *
   * @returns the time for which the event loop is to stall, if the faults contain it
   * @throws ConfigError with all problems
   */
  replace(text: string): number | undefined {
    const faults = parseFaults(text);
    this.#checkNames(faults);
    const { stallMs, forMs = FAULTS_MS_MAX, ...lasting } = faults;
    if (Object.keys(lasting).length === 0 && stallMs === undefined) {
      this.end("the request contains no faults");
      return undefined;
    }
    this.#apply(lasting);
    this.#endsAt = this.#deps.clock.now() + forMs;
    if (Object.keys(lasting).length > 0) {
      this.#cancel = this.#deps.clock.timer(forMs, () => this.end("their duration has elapsed"));
    }
    this.#deps.logger.warn(
      { code: "faults-injected", faults: { ...faults, forMs } },
      "faults injected",
    );
    return stallMs;
  }

  /** The nodes whose processes can be killed and paused. */
  get supervised(): readonly string[] {
    return this.#deps.supervisor?.nodes ?? [];
  }

  /**
   * Replaces the fault of a node's process by that of a JSON text; `undefined` ends it.
   *
   * @throws ConfigError with all problems
   */
  setProcess(node: string, text: string | undefined): void {
    const { supervisor, logger } = this.#deps;
    if (supervisor === undefined || !supervisor.nodes.includes(node)) {
      const expected =
        supervisor === undefined
          ? "nodes started by `holdfast up --enable-faults`; only their processes can be killed or paused"
          : `one of ${supervisor.nodes.join(", ")}`;
      const problem = { path: "", line: undefined, expected, found: JSON.stringify(node) };
      throw new ConfigError("faults", [problem]);
    }
    const fault = text === undefined ? undefined : parseProcessFault(text);
    if (fault?.state === "paused" && !PLATFORM.isPosix) {
      const expected = "killed, because Windows cannot pause a process";
      throw new ConfigError("faults", [
        { path: "state", line: undefined, expected, found: "paused" },
      ]);
    }
    logger.warn({ of: node, fault }, "process fault updated");
    supervisor.setFault(node, fault);
  }

  end(reason: string): void {
    if (Object.keys(this.#active).length === 0) return;
    this.#apply({});
    this.#deps.logger.warn({ code: "injected-faults-cleared", reason }, "injected faults cleared");
  }

  #apply(faults: Faults): void {
    this.#cancel();
    this.#active = faults;
    this.links.set(faults.links ?? {});
    this.disk.set(faults.disk ?? {});
    this.#wallClock.set(faults.clockOffsetMs ?? 0);
  }

  /** A misspelt name would have no effect. */
  #checkNames({ links = {} }: Faults): void {
    const members = this.#deps.members();
    const problems = Object.keys(links)
      .filter((name) => name !== "*" && !members.includes(name))
      .map((name) => ({
        path: `links.${name}`,
        line: undefined,
        expected: `the name of another member: ${members.join(", ")} or *`,
        found: JSON.stringify(name),
      }));
    if (problems.length > 0) throw new ConfigError("faults", problems);
  }
}

/** Shifts `Date.now` of this process. The monotonic clock does not change. */
class WallClockOffset {
  readonly #systemNow = Date.now;

  set(offsetMs: number): void {
    const systemNow = this.#systemNow;
    Date.now = offsetMs === 0 ? systemNow : () => systemNow() + offsetMs;
  }
}
