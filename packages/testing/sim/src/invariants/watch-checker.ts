import type { Revision } from "@holdfast/base";
import { ensure } from "../violation.ts";

export interface ReceivedEvent {
  readonly kind: "put" | "delete";
  readonly key: string;
  readonly revision: Revision;
  readonly value: string | undefined;
}

/**
 * Checks that watches of all keys receive each revision once, completely and in order (I23), and
 * the same events (I24).
 */
export class WatchChecker {
  /** The events of each revision, as the first watch received them. */
  readonly #events = new Map<Revision, string>();

  /** Checks a new watch. `after`: the revision before its first event, if it is known. */
  follow(name: string, after?: Revision): CheckedWatch {
    return new CheckedWatch(name, this.#events, after);
  }
}

export class CheckedWatch {
  readonly #name: string;
  readonly #events: Map<Revision, string>;
  #revision: Revision | undefined;
  #current: string[] = [];

  constructor(name: string, events: Map<Revision, string>, after: Revision | undefined) {
    this.#name = name;
    this.#events = events;
    this.#revision = after;
  }

  /** The last received revision, or the one before the first event. */
  get revision(): Revision {
    return this.#revision ?? 0;
  }

  /** Call this when the node has created the watch, which starts after this revision. */
  started(after: Revision): void {
    this.#revision ??= after;
  }

  received(event: ReceivedEvent): void {
    const { revision } = event;
    const before = this.#revision;
    ensure(before === undefined || revision === before || revision === before + 1, "I23", () => {
      return `${this.#name} received revision ${revision} after revision ${before}`;
    });
    if (revision !== before) this.#completeRevision();
    this.#revision = revision;
    this.#current.push(`${event.kind} ${event.key} ${event.value}`);
  }

  /** Compares the events of a complete revision with those of other watches. */
  #completeRevision(): void {
    const revision = this.#revision;
    if (revision === undefined || this.#current.length === 0) return;
    const own = this.#current.join("\n");
    this.#current = [];
    const first = this.#events.get(revision);
    if (first === undefined) this.#events.set(revision, own);
    ensure(first === undefined || first === own, "I24", () => {
      return `${this.#name} received "${own}" for revision ${revision}, another watch "${first}"`;
    });
  }
}

/**
 * Checks that no revision is split between two responses, because a client may reconnect between
 * them (I23).
 */
export class ResponseChecker {
  #last: Revision = 0;

  received(events: readonly { readonly kv: { readonly modRevision: Revision } }[]): void {
    const [first, last] = [events[0]?.kv.modRevision, events.at(-1)?.kv.modRevision];
    if (first === undefined || last === undefined) return;
    ensure(first > this.#last, "I23", () => `revision ${first} is split between two responses`);
    this.#last = last;
  }
}
