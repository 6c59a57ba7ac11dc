import type { AbortSignalLike, Millis, Priority } from "@holdfast/base";

/** The properties of a request that decide whether it may wait for its turn. */
export interface RequestConstraints {
  /** When the caller stops waiting. */
  readonly deadline: Millis;
  /** Size of the keys and values, in bytes. */
  readonly bytes: number;
  /**
   * The operations that count for the share of the keyspace. Default: 1.
   */
  readonly operations?: number;
}

/** A request that waits for its turn. */
export interface WaitingRequest extends RequestConstraints {
  readonly signal: Pick<AbortSignalLike, "aborted">;
  start(): void;
  reject(failure: Error): void;
}

/** The requests of one client that have the same priority. */
export interface WaitingClient {
  readonly key: string;
  readonly priority: Priority;
  /** The position of its next request in the order of all requests. */
  turn: number;
  /** Whether the node has rejected one of its requests since it last had all saved turns. */
  isFlooding: boolean;
  /** The oldest first. */
  readonly waiting: WaitingRequest[];
}

/**
 * Maximum number of clients whose turns are remembered. A client counts once for each priority that
 * it uses.
 */
const CLIENTS_MAX = 16_384;
/**
 * A client that sends less than its share saves up to this many turns. Then it may send several
 * requests in quick succession, and the node serves them before those of other clients.
 */
const SAVED_TURNS_MAX = 8;
/**
 * A request of a client that floods the node replaces another one only if it would be served at
 * least this many turns before. Otherwise such clients would replace each other's requests all the
 * time, and the node would read many requests in vain.
 */
const REPLACING_TURNS = 2;
/**
 * The first turn of each priority. No priority has so many turns that they reach those of the next
 * one.
 */
const FIRST_TURNS: Readonly<Record<Priority, number>> = {
  critical: 0,
  normal: 2 ** 50,
  background: 2 ** 51,
};

/**
 * Requests that wait, ordered by priority. Those of one priority are in a fair order: start-time
 * fair queueing (Goyal, Vin and Cheng, 1996) with saved turns.
 *
 * Each request moves its client's next turn back by one. The turn that was served last is the
 * virtual time. The next turn of a client is at most {@link SAVED_TURNS_MAX} before it, so neither
 * new nor idle clients have an advantage for long. A rejected client loses its saved turns, because
 * it sends more than its share.
 */
export class FairQueue {
  /** The client whose last turn was the longest ago comes first, and is forgotten first. */
  readonly #clients = new Map<string, WaitingClient>();
  /** The clients with waiting requests, ordered by their next turns. */
  readonly #schedule: WaitingClient[] = [];
  /** The latest turn of each priority that was served. */
  readonly #virtualTimes: Record<Priority, number> = { ...FIRST_TURNS };
  #requests = 0;
  #bytes = 0;
  readonly #total: { bytes: number };

  /** @param total Also counts the bytes of other queues. */
  constructor(total: { bytes: number } = { bytes: 0 }) {
    this.#total = total;
  }

  get bytesOfOthers(): number {
    return this.#total.bytes - this.#bytes;
  }

  get requests(): number {
    return this.#requests;
  }

  /** The size of the keys and values of all waiting requests, in bytes. */
  get bytes(): number {
    return this.#bytes;
  }

  get nextPriority(): Priority | undefined {
    return this.#schedule[0]?.priority;
  }

  /** Returns the number of requests with this priority. */
  requestsWith(priority: Priority): number {
    const clients = this.#schedule.filter((client) => client.priority === priority);
    return clients.reduce((sum, { waiting }) => sum + waiting.length, 0);
  }

  /** The number of clients with waiting requests. */
  get clients(): number {
    return this.#schedule.length;
  }

  client(name: string, priority: Priority): WaitingClient {
    const key = priority === "normal" ? name : `${priority} ${name}`;
    const earliest = this.#virtualTimes[priority] - SAVED_TURNS_MAX;
    const known = this.#clients.get(key);
    if (known === undefined) {
      return { key, priority, turn: earliest, isFlooding: false, waiting: [] };
    }
    if (known.waiting.length === 0 && known.turn <= earliest) {
      known.turn = earliest;
      known.isFlooding = false;
    }
    return known;
  }

  /** Returns whether another request of the client may replace the last one of the last client. */
  mayReplaceLast({ turn, isFlooding, waiting }: WaitingClient): boolean {
    const last = this.#schedule.at(-1);
    if (last === undefined) return false;
    const turnsBefore = last.turn + last.waiting.length - 1 - (turn + waiting.length);
    return turnsBefore >= (isFlooding ? REPLACING_TURNS : 1);
  }

  add(client: WaitingClient, request: WaitingRequest): void {
    client.waiting.push(request);
    this.#requests++;
    this.#bytes += request.bytes;
    this.#total.bytes += request.bytes;
    if (client.waiting.length > 1) return;
    this.#remember(client);
    this.#insert(client);
  }

  /** Call this when the node has rejected a request of the client. */
  rejected(client: WaitingClient): void {
    const now = this.#virtualTimes[client.priority];
    client.isFlooding = true;
    if (client.turn >= now) return;
    if (client.waiting.length > 0) this.#schedule.splice(this.#schedule.indexOf(client), 1);
    client.turn = now;
    if (client.waiting.length > 0) this.#insert(client);
    this.#remember(client);
  }

  /** Removes and returns the oldest request of the client whose turn it is. */
  takeFirst(): WaitingRequest | undefined {
    const client = this.#schedule.shift();
    const request = client?.waiting.shift();
    if (client === undefined || request === undefined) return undefined;
    const { priority } = client;
    this.#virtualTimes[priority] = Math.max(this.#virtualTimes[priority], client.turn);
    client.turn++;
    this.#clients.delete(client.key);
    this.#remember(client);
    if (client.waiting.length > 0) this.#insert(client);
    return this.#taken(request);
  }

  /** Removes and returns the request that would be served last, and its priority. */
  takeLast(): { readonly request: WaitingRequest; readonly priority: Priority } | undefined {
    let at = -1;
    let latest = Number.NEGATIVE_INFINITY;
    for (const [index, { turn, waiting }] of this.#schedule.entries()) {
      if (turn + waiting.length >= latest) [at, latest] = [index, turn + waiting.length];
    }
    const client = this.#schedule[at];
    const request = client?.waiting.pop();
    if (client === undefined || request === undefined) return undefined;
    if (client.waiting.length === 0) this.#schedule.splice(at, 1);
    return { request: this.#taken(request), priority: client.priority };
  }

  #taken(request: WaitingRequest): WaitingRequest {
    this.#requests--;
    this.#bytes -= request.bytes;
    this.#total.bytes -= request.bytes;
    return request;
  }

  /** Inserts the client behind all clients with the same or an earlier turn. */
  #insert(client: WaitingClient): void {
    let from = 0;
    let to = this.#schedule.length;
    while (from < to) {
      const middle = (from + to) >>> 1;
      if ((this.#schedule[middle] as WaitingClient).turn <= client.turn) from = middle + 1;
      else to = middle;
    }
    this.#schedule.splice(from, 0, client);
  }

  #remember(client: WaitingClient): void {
    this.#clients.set(client.key, client);
    if (this.#clients.size <= CLIENTS_MAX) return;
    for (const [key, { waiting }] of this.#clients) {
      if (waiting.length > 0) continue;
      this.#clients.delete(key);
      return;
    }
  }
}
