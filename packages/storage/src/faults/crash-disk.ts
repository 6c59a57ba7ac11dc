import { below, type Random } from "@holdfast/base";
import type { Engine } from "../engine.ts";
import type { Files } from "../files.ts";
import { CrashDirectory } from "./crash-directory.ts";
import { openCrashEngine } from "./crash-engine.ts";
import { crashFiles } from "./crash-files.ts";
import type { DiskAccess, FalseSync } from "./disk-access.ts";
import { TornContent } from "./torn-content.ts";

/**
 * After a kill everything written remains. After a power cut, durable data remains, and a random
 * subset of the other changes.
 */
export type Crash = "kill" | "power cut";

/** Whether a change is to files or to the rows of an engine. */
export type Changed = "files" | "rows";

export interface CrashDiskOptions {
  readonly random: Random;
  /** @default none */
  readonly falseSyncs?: readonly FalseSync[];
  /**
   * Waits after a change becomes visible and before it becomes durable.
   *
   * @default a few microtasks, so that other changes come in between
   */
  readonly takeTime?: (of: Changed) => Promise<void>;
}

/** A process's access to the disk until the next crash. */
export interface Boot {
  readonly files: Files;
  openEngine(directory: string): Promise<Engine>;
}

/** The content of a disk at one moment. */
export interface DiskCopy {
  durableCopy(): CrashDirectory;
}

/**
 * A change failed as on a faulty disk. The process sees the change, but it is not durable unless a
 * later sync includes it.
 */
export class DiskError extends Error {
  override readonly name = "DiskError";
  readonly code = "EIO";
}

/** The calling process has crashed. */
export class CrashedError extends Error {
  override readonly name = "CrashedError";
}

/** An operation takes fewer microtasks than this. */
const HOPS = 4;

/**
 * For tests: a disk with files and engines that can crash during any change and start again.
 *
 * One process uses the disk at a time. {@link boot} starts it; {@link crash}, or the change chosen
 * by {@link crashAt}, ends it. All its later operations reject.
 */
export class CrashDisk {
  readonly #random: Random;
  readonly #falseSyncs: ReadonlySet<FalseSync>;
  readonly #takeTime: (of: Changed) => Promise<void>;
  #root = new CrashDirectory();
  #boots = 0;
  #isUp = false;
  #operations = 0;
  #failing: number | undefined;
  #due: { readonly operation: number; readonly crash: Crash } | undefined;

  constructor({ random, falseSyncs = [], takeTime = () => hop(random) }: CrashDiskOptions) {
    this.#random = random;
    this.#falseSyncs = new Set(falseSyncs);
    this.#takeTime = takeTime;
  }

  /** The number of changes since the disk was created. */
  get operations(): number {
    return this.#operations;
  }

  get usedBytes(): number {
    return this.#root.size;
  }

  /** Whether the process of the last {@link boot} is running. */
  get isUp(): boolean {
    return this.#isUp;
  }

  boot(): Boot {
    this.#boots++;
    this.#isUp = true;
    const boot = this.#boots;
    const access = (of: Changed): DiskAccess => ({
      root: this.#root,
      random: this.#random,
      falseSyncs: this.#falseSyncs,
      check: () => this.#check(boot),
      change: (begin) => this.#change(boot, of, begin),
    });
    return {
      files: crashFiles(access("files")),
      openEngine: (directory) => openCrashEngine(access("rows"), directory),
    };
  }

  /** Lets `more` changes succeed, then crashes the process during the next one. */
  crashAt(more: number, crash: Crash): void {
    this.#due = { operation: this.#operations + more, crash };
  }

  /** Lets `more` changes succeed, then makes the next one fail. */
  failAt(more: number): void {
    this.#failing = this.#operations + more;
  }

  crash(crash: Crash): void {
    this.#isUp = false;
    this.#due = undefined;
    this.#failing = undefined;
    if (crash === "power cut") this.#root = this.#root.afterPowerCut(this.#random);
  }

  /** Copies the current content of the disk. */
  copy(): DiskCopy {
    return this.#root.durableCopy();
  }

  /** Restores the content that the disk had when the copy was made. No process may use the disk. */
  putBack(copy: DiskCopy): void {
    this.#root = copy.durableCopy();
  }

  /** The names in a directory, without a process. */
  list(directory: string): readonly string[] {
    const found = this.#root.at(directory);
    return found instanceof CrashDirectory ? found.names() : [];
  }

  /** The content of a file, without a process; empty if there is none. */
  read(path: string): Uint8Array {
    const found = this.#root.at(path);
    return found instanceof TornContent ? found.read(0, found.size) : new Uint8Array(0);
  }

  /** Removes a file or a directory durably. Only after a power cut. */
  remove(path: string): void {
    const at = path.lastIndexOf("/") + 1;
    const parent = this.#root.at(path.slice(0, at));
    if (!(parent instanceof CrashDirectory)) return;
    parent.change([[path.slice(at), undefined]]);
    parent.makeDurable(parent.changes);
  }

  /**
   * Inverts a byte of a file, or of any file in a directory, as a bad disk does. Only after a power
   * cut. Returns its position; passing that again repairs the file.
   */
  flipByte(path: string, position?: number): number | undefined {
    const found = this.#root.at(path);
    if (found instanceof TornContent) return found.flipByte(this.#random, position);
    if (!(found instanceof CrashDirectory)) return undefined;
    const files = found.names().map((name) => found.get(name));
    const file = files[below(this.#random, files.length)];
    return file instanceof TornContent ? file.flipByte(this.#random) : undefined;
  }

  #check(boot: number): void {
    if (boot !== this.#boots || !this.#isUp) throw new CrashedError("the process has crashed");
  }

  async #change(boot: number, of: Changed, begin: () => (() => void) | undefined): Promise<void> {
    this.#check(boot);
    const operation = this.#operations++;
    const settle = begin();
    await this.#takeTime(of);
    if (operation === this.#due?.operation) this.crash(this.#due.crash);
    this.#check(boot);
    if (operation === this.#failing) throw new DiskError("input/output error");
    settle?.();
  }
}

async function hop(random: Random): Promise<void> {
  for (let hops = below(random, HOPS); hops > 0; hops--) await Promise.resolve();
}
