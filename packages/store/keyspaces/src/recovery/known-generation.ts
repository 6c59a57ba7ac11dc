import type { ClusterId, StoreId } from "@holdfast/base";
import { KeyspaceFiles } from "../keyspace-files.ts";
import type { KeyspaceHost } from "../keyspace-host.ts";
import { decodeGeneration, encodeGeneration, type Generation, replaces } from "./generation.ts";

/** The generation of this node, with its copy on the disk (decision 73). */
export class KnownGeneration {
  current: Generation | undefined;
  /** The generation that continues without this node. No text if its file is corrupted. */
  successor: string | undefined;
  /** Whether the file of {@link current} is corrupted. */
  isUnknown = false;
  readonly #files: KeyspaceFiles;
  readonly #listeners: (() => void)[] = [];
  #text: string | undefined;
  #writing: Promise<unknown> = Promise.resolve();
  #isStopped = false;

  constructor({ storage }: KeyspaceHost) {
    this.#files = new KeyspaceFiles(storage.files);
  }

  async load(): Promise<void> {
    const text = await this.#files.read("generation");
    // A killed process may have renamed the file without a sync.
    if (text !== undefined) await this.#files.syncNames();
    this.current = decodeGeneration(text);
    this.#text = this.current && text;
    this.isUnknown = text !== this.#text;
    this.successor = await this.#files.read("superseded");
  }

  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** An empty node may have taken the generation of a cluster that it did not join after all. */
  textFor(cluster: ClusterId | undefined): string | undefined {
    // Such a node must not pass for one from before all recoveries.
    if (this.isUnknown) return "unknown";
    return cluster === undefined || cluster === this.current?.cluster ? this.#text : undefined;
  }

  isLost({ storeId }: { readonly storeId: StoreId }): boolean {
    return this.current?.lost.some((lost) => lost.storeId === storeId) === true;
  }

  /** Enters a generation once that is durable, unless the node has a later one by then. */
  enter(next: Generation): Promise<void> {
    return this.#write(async () => {
      if (this.successor !== undefined || !replaces(next, next.cluster, this.current)) return;
      const text = encodeGeneration(next);
      await this.#files.write("generation", text);
      this.current = next;
      this.#text = text;
      this.isUnknown = false;
      this.#changed();
    });
  }

  /** Writes the file again. The corruption of a store may have removed it. */
  save(): Promise<void> {
    return this.#write(async () => {
      if (this.#text !== undefined) await this.#files.write("generation", this.#text);
    });
  }

  /** Takes effect at once, also if the write fails. */
  async supersede(by: Generation): Promise<void> {
    if (this.successor !== undefined) return;
    const text = encodeGeneration(by);
    this.successor = text;
    this.#changed();
    await this.#write(() => this.#files.write("superseded", text));
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#writing;
  }

  #write(write: () => Promise<void>): Promise<void> {
    if (this.#isStopped) return Promise.resolve();
    const written = this.#writing.then(write);
    this.#writing = written.catch(() => undefined);
    return written;
  }

  #changed(): void {
    for (const listener of this.#listeners) listener();
  }
}
