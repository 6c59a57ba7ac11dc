import { isDeepStrictEqual } from "node:util";
import type { ComparableFields } from "../responses/plain-value.ts";
import type { StorePair } from "../stores/store-pair.ts";
import type { WatchDraft } from "./draw-watch.ts";
import { eventsExpected } from "./expected-events.ts";
import { WatchRecorder } from "./watch-recorder.ts";

interface OpenWatch {
  readonly id: string;
  readonly draft: WatchDraft;
  /** The first revision whose events it receives. */
  readonly start: number;
  /** The store's revision when the watch was created. */
  readonly began: number;
}

/** The streams of etcd and Holdfast received different messages. */
export class WatchesDifferError extends Error {
  constructor(what: string, etcd: unknown, holdfast: unknown) {
    const json = (value: unknown): string => JSON.stringify(value);
    super(`${what}\n  etcd      ${json(etcd)}\n  holdfast  ${json(holdfast)}`);
  }
}

/** A stream of watches on etcd, and an equal one on Holdfast. */
export class WatchPair {
  readonly #etcd: WatchRecorder;
  readonly #holdfast: WatchRecorder;
  readonly #open = new Map<string, OpenWatch>();
  /** Ids of watches that a compaction has ended. etcd does not release them. */
  readonly #unusableIds = new Set<string>();
  #responses = 0;

  /** The index of the node in both clusters. */
  readonly node: number;

  constructor(pair: StorePair, node: number) {
    this.node = node;
    this.#etcd = new WatchRecorder(pair.etcd.stream("Watch", "Watch", node));
    this.#holdfast = new WatchRecorder(pair.holdfast.stream("Watch", "Watch", node));
  }

  get watches(): readonly string[] {
    return [...this.#open.keys()];
  }

  /**
   * Creates a watch in both clusters. If its start revision is compacted, also waits for the
   * message that cancels it.
   */
  async create(draft: WatchDraft, compacted: number): Promise<void> {
    if (this.#unusableIds.has(draft.watch_id)) return;
    this.#ask({ create_request: draft });
    const created = await this.#equalResponses(`created ${JSON.stringify(draft)}`);
    if (created["canceled"] === true) return;
    const id = String(created["watch_id"]);
    const start = Number(draft.start_revision);
    if (start !== 0 && start < compacted) {
      await this.#equalResponses(`a watch from ${start}, compacted is ${compacted}`);
      this.#unusableIds.add(id);
      return;
    }
    const { revision } = created["header"] as { readonly revision: string };
    const began = Number(revision);
    this.#open.set(id, { id, draft, began, start: start === 0 ? began + 1 : start });
  }

  async cancel(id: string): Promise<void> {
    this.#ask({ cancel_request: { watch_id: id } });
    // The server does not answer if the watch does not exist.
    if (this.#open.delete(id)) await this.#equalResponses(`canceled ${id}`);
  }

  /**
   * The highest revision that can be compacted without ending a watch in only one of the clusters.
   * A watch that starts at a past revision and has received nothing since its creation may still be
   * reading the past.
   */
  get compactable(): number {
    return Math.min(...this.#behind.map(({ start }) => start - 1), Number.MAX_SAFE_INTEGER);
  }

  /** Watches that may still be reading past revisions. */
  get #behind(): readonly OpenWatch[] {
    return [...this.#open.values()].filter(
      ({ id, start, began }) => start <= began && lastRevision(this.#etcd.eventsOf(id)) <= began,
    );
  }

  /**
   * Requests a progress notification, but only if both servers answer: no watch is still reading
   * past revisions or starts at a future one, and no compaction has ended one.
   */
  async progress(revision: number): Promise<void> {
    const starts = [...this.#open.values()].map(({ start }) => start);
    if (starts.length === 0 || Math.max(...starts) > revision) return;
    if (this.#behind.length > 0 || this.#unusableIds.size > 0) return;
    this.#ask({ progress_request: {} });
    await this.#equalResponses("progress");
  }

  /** Waits until every watch has received all expected events, and compares them. */
  async compareEvents(all: readonly ComparableFields[]): Promise<void> {
    for (const { id, draft, start } of this.#open.values()) {
      const count = eventsExpected(draft, start, all);
      const what = `${count} events of watch ${id}: ${JSON.stringify(draft)} from ${start}`;
      for (const [name, one] of Object.entries({ etcd: this.#etcd, holdfast: this.#holdfast }))
        await one.wait(() => one.eventsOf(id).length >= count || undefined, `${name}: ${what}`);
      const [etcd, holdfast] = [this.#etcd.eventsOf(id), this.#holdfast.eventsOf(id)];
      const at = etcd.findIndex((event, index) => !isDeepStrictEqual(event, holdfast[index]));
      if (at >= 0 || etcd.length !== holdfast.length)
        throw new WatchesDifferError(`${what}, event ${at}`, etcd.slice(at), holdfast.slice(at));
    }
  }

  /** Checks that the servers sent no unexpected messages. */
  finish(): void {
    const more = [this.#etcd, this.#holdfast].map(({ answers }) => answers.slice(this.#responses));
    if (more.some(({ length }) => length > 0))
      throw new WatchesDifferError("unexpected messages", more[0], more[1]);
  }

  close(): void {
    this.#etcd.close();
    this.#holdfast.close();
  }

  #ask(request: object): void {
    this.#etcd.ask(request);
    this.#holdfast.ask(request);
  }

  async #equalResponses(what: string): Promise<ComparableFields> {
    this.#responses += 1;
    const [etcd, holdfast] = await Promise.all([
      this.#etcd.answer(this.#responses, `etcd: ${what}`),
      this.#holdfast.answer(this.#responses, `holdfast: ${what}`),
    ]);
    if (!isDeepStrictEqual(etcd, holdfast)) throw new WatchesDifferError(what, etcd, holdfast);
    return etcd;
  }
}

/** Returns the revision of the last event; 0 if there is none. */
export function lastRevision(events: readonly unknown[]): number {
  const { kv } = (events.at(-1) ?? {}) as { readonly kv?: { readonly mod_revision?: string } };
  return Number(kv?.mod_revision ?? 0);
}
