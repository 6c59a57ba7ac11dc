import { readFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type Logger, type Millis, messageOf } from "@holdfast/base";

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
  readonly text: string;
}

/** The maximum number of events of all nodes. */
const EVENTS_MAX = 2_000;
/** The events that remain when there are more than {@link EVENTS_MAX}. */
const EVENTS_KEPT = 1_800;
/** The maximum length of a text, in characters. */
const TEXT_MAX = 500;
/** Events gather for this time before the node writes them to its disk, in ms. */
const WRITE_DELAY_MS = 1_000;

const FILE = "events.json";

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
  record(event: Pick<ClusterEvent, "severity" | "kind" | "text">): void {
    const at = Date.now();
    // Larger than the numbers before a restart, and after the loss of the directory.
    this.#lastNumber = Math.max(this.#lastNumber + 1, at);
    const text = event.text.slice(0, TEXT_MAX);
    const recorded = { node: this.#node, number: this.#lastNumber, at, ...event, text };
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
    const groups = new Map<string, [string, ClusterEvent][]>();
    for (const entry of [...this.#events].sort(([, a], [, b]) => b.at - a.at)) {
      const [, { kind, severity, node }] = entry;
      const key = `${kind} ${severity} ${node}`;
      const group = groups.get(key);
      if (group === undefined) groups.set(key, [entry]);
      else group.push(entry);
    }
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

/** Whether the texts are short, and the time is one that `Date` can format. */
function isBounded({ node, kind, text, at }: ClusterEvent): boolean {
  return node.length + kind.length + text.length <= 2 * TEXT_MAX && !Number.isNaN(+new Date(at));
}

/** Returns no events if the file is incomplete after a power cut. */
function storedEvents(text: string): readonly ClusterEvent[] {
  try {
    const events: unknown = JSON.parse(text);
    return Array.isArray(events) ? events.filter(isEvent) : [];
  } catch {
    return [];
  }
}

function isEvent(value: unknown): value is ClusterEvent {
  if (typeof value !== "object" || value === null) return false;
  const { node, number, at, severity, kind, text } = value as Partial<ClusterEvent>;
  return (
    [node, severity, kind, text].every((each) => typeof each === "string") &&
    [number, at].every((each) => Number.isSafeInteger(each))
  );
}
