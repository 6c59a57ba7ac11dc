import {
  BackupObjectMissingError,
  type BackupStore,
  BackupTargetError,
  type ObjectContent,
} from "@holdfast/backup";
import type { Millis } from "@holdfast/base";
import type { Dice } from "../dice.ts";
import type { ProcessTime } from "../machine/process-time.ts";
import type { BackupPlan } from "../plan/backup-plan.ts";
import type { Timeline } from "../timeline.ts";

/** A delayed or repeated write arrives within this time, in ms. */
export const LATE_MS_MAX = 5_000;

const PART_BYTES = 64;
const PAGE_NAMES = 10;

/** What a target rejects for a while. A quota rejects only large objects. */
export type Outage = "everything" | "writes" | "snapshots";

/** Follows what one process does with the target. */
export interface TargetObserver {
  stored(name: string): void;
  /** The target has kept a part of a failed upload. */
  torn(name: string): void;
  removes(name: string): void;
}

/** A request that waits until a test releases it. */
export interface HeldRequest {
  readonly method: "list" | "write" | "remove";
  readonly names: RegExp;
  hasArrived: boolean;
  release(): void;
}

/**
 * The target of backups. It loses, delays, repeats and rejects writes, and its lists are not
 * atomic. It has the deviations of the servers in docs/guides/backup.md.
 */
export class SimulatedTarget {
  /** Whether single requests go wrong. */
  isFaulty = false;
  readonly #objects = new Map<string, readonly Uint8Array[]>();
  readonly #holds = new Set<HeldRequest>();
  readonly #timeline: Timeline;
  readonly #dice: Dice;
  readonly #plan: BackupPlan;
  #outage: { readonly of: Outage; readonly until: Millis } | undefined;

  constructor(timeline: Timeline, dice: Dice, plan: BackupPlan) {
    this.#timeline = timeline;
    this.#dice = dice;
    this.#plan = plan;
  }

  get names(): readonly string[] {
    return [...this.#objects.keys()].sort();
  }

  /** Replaces an earlier outage. */
  startOutage(of: Outage, forMs: Millis): void {
    this.#outage = { of, until: this.#timeline.now + forMs };
  }

  heal(): void {
    this.isFaulty = false;
    this.#outage = undefined;
  }

  /**
   * Deletes objects, as a cleanup job would. In an append-only target only a lifecycle rule can,
   * and it deletes a failed upload before the younger mark.
   */
  lose(names: readonly string[]): void {
    for (const name of names) {
      this.#objects.delete(name.replace(/\.failed$/, ""));
      this.#objects.delete(name);
    }
  }

  corrupt(name: string): void {
    this.#objects.set(name, [Uint8Array.of(0)]);
  }

  /** Holds the next such request. As on rclone, the first bytes of a held upload are visible. */
  hold(method: HeldRequest["method"], names: RegExp): HeldRequest {
    const held = {
      method,
      names,
      hasArrived: false,
      release: (): void => void this.#holds.delete(held),
    };
    this.#holds.add(held);
    return held;
  }

  /** Resolves at the release; `undefined` if the request is not held. */
  #held(method: HeldRequest["method"], name: string): Promise<void> | undefined {
    const held = [...this.#holds].find((each) => each.method === method && each.names.test(name));
    if (held === undefined) return undefined;
    this.#holds.delete(held);
    return new Promise((release) => Object.assign(held, { hasArrived: true, release }));
  }

  /** The access of one process. Its requests take effect even if it ends meanwhile. */
  storeOf(time: ProcessTime, observer: TargetObserver): BackupStore {
    return {
      partBytes: PART_BYTES,
      write: (name, content) => this.#write(time, observer, name, content),
      read: (name) => this.#read(time, name),
      list: async (prefix) => {
        const held = this.#held("list", prefix);
        if (held !== undefined) await held;
        const part = (areRecent: boolean): Promise<readonly string[]> =>
          this.#request(time, () =>
            this.#listed(prefix).filter((name) => name.includes("/recent/") === areRecent),
          );
        return [...(await part(false)), ...(await part(true))].sort();
      },
      remove: (name) =>
        this.#request(time, () => {
          observer.removes(name);
          const remove = (): void => void this.#objects.delete(name);
          const held = this.#held("remove", name);
          return held === undefined ? remove() : held.then(remove);
        }),
    };
  }

  /** Like SeaweedFS, it stays in a directory with the name `prefix` after the first page. */
  #listed(prefix: string): readonly string[] {
    const names = this.names.filter((name) => name.startsWith(prefix));
    const inside = names.filter((name) => name.startsWith(`${prefix}/`));
    return inside.length > PAGE_NAMES ? inside : names;
  }

  /** Like rclone, it loses the object that a failed upload would replace, or keeps the remains. */
  #tear(name: string, pieces: readonly Uint8Array[], observer: TargetObserver): void {
    if (this.#objects.delete(name) || !/\/(snapshots|log|recent)\//.test(name)) return;
    this.#objects.set(
      name,
      pieces.slice(0, 1).map((first) => first.subarray(0, first.length >> 1)),
    );
    observer.torn(name);
  }

  async #write(
    time: ProcessTime,
    observer: TargetObserver,
    name: string,
    content: ObjectContent,
  ): Promise<void> {
    const dice = this.#dice;
    const pieces: Uint8Array[] = [];
    for await (const piece of content) pieces.push(new Uint8Array(piece));
    const store = (): void => {
      this.#objects.set(name, pieces);
      observer.stored(name);
    };
    const held = this.#held("write", name);
    if (held !== undefined) {
      this.#tear(name, pieces, observer);
      await held;
    }
    await this.#request(time, () => {
      const fault = this.#drawFault(name);
      if (fault === "delayed" || fault === "repeated")
        this.#timeline.after(dice.logarithmic(10, LATE_MS_MAX), store);
      if (fault === "torn") this.#tear(name, pieces, observer);
      if (fault === "delayed" || fault === "rejected" || fault === "torn")
        throw new BackupTargetError(`the write is ${fault}`);
      if (fault !== "lost") store();
    });
  }

  #drawFault(name: string): "rejected" | "delayed" | "repeated" | "lost" | "torn" | undefined {
    const dice = this.#dice;
    if (this.#hasOutage("writes") || (this.#hasOutage("snapshots") && name.includes("/snapshots/")))
      return "rejected";
    if (!this.isFaulty) return undefined;
    if (dice.chance(this.#plan.lossProbability)) return dice.pick(["lost", "torn"] as const);
    return dice.chance(this.#plan.faultProbability)
      ? dice.pick(["rejected", "delayed", "repeated"] as const)
      : undefined;
  }

  async *#read(time: ProcessTime, name: string): AsyncGenerator<Uint8Array> {
    const pieces = await this.#request(time, () => this.#objects.get(name));
    if (pieces === undefined) throw new BackupObjectMissingError("the target", name);
    yield* pieces;
  }

  async #request<Result>(
    time: ProcessTime,
    serve: () => Result | Promise<Result>,
  ): Promise<Result> {
    const { latencyMs, faultProbability } = this.#plan;
    const isSlow = this.isFaulty && this.#dice.chance(faultProbability / 4);
    await this.#timeline.pause(this.#dice.fraction() * (isSlow ? LATE_MS_MAX : 2 * latencyMs));
    try {
      if (this.#hasOutage("everything")) throw new BackupTargetError("the target is unreachable");
      return serve();
    } finally {
      await new Promise<void>((resume) => time.run(resume));
    }
  }

  #hasOutage(what: Outage): boolean {
    return this.#outage?.of === what && this.#timeline.now < this.#outage.until;
  }
}
