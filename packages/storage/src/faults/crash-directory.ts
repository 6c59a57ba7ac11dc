import { below, type Random } from "@holdfast/base";
import type { LoggedRows } from "./logged-rows.ts";
import { TornContent } from "./torn-content.ts";

/** A file or a directory. */
type Item = TornContent | CrashDirectory;
/** Names with their new content; `undefined` if the name is removed. */
type NameChange = readonly (readonly [string, Item | undefined])[];

/**
 * A directory as a process sees it, with the changes since the last sync. Any subset of these
 * changes may survive a power cut. A rename is one change.
 */
export class CrashDirectory {
  #seen = new Map<string, Item>();
  #durable = new Map<string, Item>();
  #pending: { readonly change: number; readonly names: NameChange }[] = [];
  #changes = 0;
  /** The rows of the database, if this is the directory of one. */
  rows: LoggedRows | undefined;

  names(): readonly string[] {
    return [...this.#seen.keys()];
  }

  get(name: string): Item | undefined {
    return this.#seen.get(name);
  }

  /** The size of all files and rows below it. */
  get size(): number {
    let bytes = this.rows?.size ?? 0;
    for (const item of this.#seen.values()) bytes += item.size;
    return bytes;
  }

  /** Finds the item at a path with `/` between names; "" is this directory. */
  at(path: string): Item | undefined {
    let item: Item | undefined = this;
    for (const name of path.split("/").filter((part) => part !== "")) {
      item = item instanceof CrashDirectory ? item.get(name) : undefined;
    }
    return item;
  }

  /** Returns the directory at a path; creates missing ones. */
  make(path: string): CrashDirectory {
    let directory: CrashDirectory = this;
    for (const name of path.split("/")) {
      const found = directory.get(name);
      if (found instanceof TornContent) throw new Error(`${path} is a file`);
      const next = found ?? new CrashDirectory();
      if (found === undefined) directory.change([[name, next]]);
      directory = next;
    }
    return directory;
  }

  change(names: NameChange): void {
    apply(this.#seen, names);
    this.#pending.push({ change: ++this.#changes, names });
  }

  /** The number of changes. A sync that starts now covers them. */
  get changes(): number {
    return this.#changes;
  }

  /** Makes the changes up to `change` durable. */
  makeDurable(change: number): void {
    for (const { names } of this.#pending.filter((one) => one.change <= change)) {
      apply(this.#durable, names);
    }
    this.#pending = this.#pending.filter((one) => one.change > change);
  }

  /** Returns a copy with the same names, bytes and rows, all of them durable. */
  durableCopy(): CrashDirectory {
    const copy = new CrashDirectory();
    for (const [name, item] of this.#seen) copy.#seen.set(name, item.durableCopy());
    copy.#durable = new Map(copy.#seen);
    copy.rows = this.rows?.durableCopy();
    return copy;
  }

  /** Returns the content after a power cut, all of it durable. */
  afterPowerCut(random: Random): CrashDirectory {
    const names = new Map(this.#durable);
    for (const one of this.#pending) if (below(random, 2) === 0) apply(names, one.names);
    const after = new CrashDirectory();
    for (const [name, item] of names) after.#seen.set(name, item.afterPowerCut(random));
    after.#durable = new Map(after.#seen);
    after.rows = this.rows?.afterPowerCut(random);
    return after;
  }
}

function apply(names: Map<string, Item>, change: NameChange): void {
  for (const [name, item] of change) {
    if (item === undefined) names.delete(name);
    else names.set(name, item);
  }
}
