import { readFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type Logger, type Millis, messageOf } from "@holdfast/base";
import { COUNT } from "@holdfast/replica";
import { z } from "zod";

/** Something that a node did or noticed, and that explains an incident. */
export interface ClusterEvent {
  /** The name of the node that recorded it. */
  readonly node: string;
  /** Identifies the event among those of its node, and grows. */
  readonly number: number;
  /** By the clock of its node, in ms since 1970. */
  readonly at: Millis;
  readonly severity: "info" | "warn" | "error";
  /** Such as `election`. */
  readonly kind: string;
  /** Stable. Absent, like `fields`, if a node before 0.5.0 has recorded the event. */
  readonly code?: string | undefined;
  readonly fields?: EventFields | undefined;
  /** Human-readable. */
  readonly text: string;
}

export type EventFields = Readonly<Record<string, string | number>>;

/** Checks an event from the file or from a peer. */
export const EVENT: z.ZodType<ClusterEvent> = z.object({
  node: z.string(),
  number: COUNT,
  at: COUNT,
  severity: z.enum(["info", "warn", "error"]),
  kind: z.string(),
  text: z.string(),
  code: z.string().optional(),
  fields: z.record(z.string(), z.union([z.string(), z.number()])).optional(),
});

/** The maximum number of events of all nodes. */
const EVENTS_MAX = 2_000;
/** The events that remain when there are more than {@link EVENTS_MAX}. */
const EVENTS_KEPT = 1_800;
/** The maximum length of a text, in characters. */
const TEXT_MAX = 500;
/** The maximum number of fields of an event. Each is limited like a text. */
const FIELDS_MAX = 12;
/** Events gather for this time before the node writes them to its disk, in ms. */
const WRITE_DELAY_MS = 1_000;

/**
 * It has no extension, because nodemon restarts an application whenever a `.json` file below its
 * directory changes (nodemon's README, "Specifying extension watch list").
 */
const FILE = "events";
/** Its name up to release 0.6.0. */
const EARLIER_FILE = "events.json";

/**
 * The latest events of all nodes, in the memory and in a small file of this node.
 *
 * The file is not part of the store: it survives a rebuild, and a node whose file is lost gets the
 * events from the others.
 */
export class EventLog {
  readonly #node: string;
  readonly #logger: Logger;
  readonly #events = new Map<string, ClusterEvent>();
  readonly #listeners: ((event: ClusterEvent) => void)[] = [];
  #lastNumber = 0;
  #path: string | undefined;
  #timer: NodeJS.Timeout | undefined;
  #writing: Promise<void> = Promise.resolve();
  #hasFailed = false;

  /** @param logger reports if the file cannot be written */
  constructor(node: string, logger: Logger) {
    this.#node = node;
    this.#logger = logger;
  }

  /**
   * Reads the file in the node's directory, which must be locked. Further calls do nothing.
   *
   * @returns whether the last process of this node crashed or was killed
   */
  async open(directory: string): Promise<boolean> {
    if (this.#path !== undefined) return false;
    const path = join(directory, FILE);
    // Usually there is none. After a downgrade, it is the more recent file.
    await rename(join(directory, EARLIER_FILE), path).catch(() => undefined);
    const stored = storedEvents(await readFile(path, "utf8").catch(() => ""));
    this.#path = path;
    this.merge(stored);
    const isLifeSign = ({ node, kind }: ClusterEvent): boolean =>
      node === this.#node && /^(start|stop|failure)$/.test(kind);
    return stored.findLast(isLifeSign)?.kind === "start";
  }

  /** Calls `listener` with each new event of this node. */
  onRecorded(listener: (event: ClusterEvent) => void): void {
    this.#listeners.push(listener);
  }

  /** Adds an event of this node. */
  record(event: Omit<ClusterEvent, "node" | "number" | "at">): void {
    const at = Date.now();
    // Larger than the numbers before a restart, and after the loss of the directory.
    this.#lastNumber = Math.max(this.#lastNumber + 1, at);
    const text = event.text.slice(0, TEXT_MAX);
    const fields = event.fields && shortened(event.fields);
    const recorded = {
      node: this.#node,
      number: this.#lastNumber,
      at,
      ...event,
      ...(fields && { fields }),
      text,
    };
    this.merge([recorded]);
    // The next process recognizes a crash by this event, also one in the first second.
    if (event.kind === "start") this.#write();
    for (const listener of this.#listeners) listener(recorded);
  }

  /** Adds events of any nodes, unless they are known. */
  merge(events: readonly ClusterEvent[]): void {
    const before = this.#events.size;
    for (const event of events) {
      const id = `${event.number} ${event.node}`;
      if (!this.#events.has(id) && isBounded(event)) this.#events.set(id, event);
    }
    if (this.#events.size === before) return;
    if (this.#events.size > EVENTS_MAX) this.#removeOldest();
    this.#timer ??= setTimeout(() => this.#write(), WRITE_DELAY_MS).unref();
  }

  /** All events, the oldest first. */
  all(): readonly ClusterEvent[] {
    return [...this.#events.values()].sort((a, b) => a.at - b.at || a.number - b.number);
  }

  /** The nodes of which there are events, with the number of the latest. */
  latest(): readonly (readonly [node: string, number: number])[] {
    const numbers = new Map<string, number>();
    for (const { node, number } of this.#events.values()) {
      numbers.set(node, Math.max(number, numbers.get(node) ?? 0));
    }
    return [...numbers];
  }

  /** Writes the file a last time. */
  async close(): Promise<void> {
    this.#write();
    await this.#writing;
  }

  /**
   * Removes the oldest events of the nodes, kinds and severities that have the most, so that a
   * frequent event does not displace a rare one.
   */
  #removeOldest(): void {
    const newestFirst = [...this.#events].sort(([, a], [, b]) => b.at - a.at);
    const groups = Map.groupBy(
      newestFirst,
      ([, { kind, severity, node }]) => `${kind} ${severity} ${node}`,
    );
    let longest = EVENTS_KEPT;
    const kept = () => [...groups.values()].flatMap((group) => group.slice(0, longest));
    while (kept().length > EVENTS_KEPT) longest = Math.floor(longest * 0.9);
    const entries = kept();
    this.#events.clear();
    for (const [id, event] of entries) this.#events.set(id, event);
  }

  #write(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const path = this.#path;
    if (path === undefined) return;
    this.#writing = this.#writing.then(async () => {
      try {
        await writeFile(`${path}.new`, JSON.stringify(this.all()), { mode: 0o600 });
        await rename(`${path}.new`, path);
        this.#hasFailed = false;
      } catch (error) {
        if (!this.#hasFailed) {
          this.#logger.warn({ path, why: messageOf(error) }, "failed to write the event log");
        }
        this.#hasFailed = true;
      }
    });
  }
}

function shortened(fields: EventFields): EventFields {
  return Object.fromEntries(
    Object.entries(fields)
      .slice(0, FIELDS_MAX)
      .map(([name, value]) => [name, typeof value === "string" ? value.slice(0, TEXT_MAX) : value]),
  );
}

/** Whether the texts are short, and the time is one that `Date` can format. */
function isBounded({ node, kind, code = "", fields = {}, text, at }: ClusterEvent): boolean {
  const entries = Object.entries(fields);
  const names = [node, kind, code, ...Object.keys(fields)];
  return (
    names.join("").length + text.length <= 2 * TEXT_MAX &&
    entries.length <= FIELDS_MAX &&
    entries.every(([, value]) => String(value).length <= TEXT_MAX) &&
    !Number.isNaN(+new Date(at))
  );
}

/** Returns no events if the file is incomplete after a power cut. */
function storedEvents(text: string): readonly ClusterEvent[] {
  try {
    const events: unknown = JSON.parse(text);
    return Array.isArray(events) ? events.flatMap((one) => EVENT.safeParse(one).data ?? []) : [];
  } catch {
    return [];
  }
}
