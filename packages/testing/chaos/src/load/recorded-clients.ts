import { HistoryRecorder, type KeyValueOutput, type ObservedKey } from "@holdfast/checker";
import { type Entry, EtcdEndpoint, type Holdfast } from "@holdfast/client";

/**
 * Creates a record for the calls of all clients in this process. They share one monotonic clock.
 */
export function recordHistory(): HistoryRecorder {
  return new HistoryRecorder({ now: () => performance.now() });
}

export interface RecordedCall {
  /** The name of the client in the history. */
  readonly client: string;
  readonly timeoutMs: number;
}

/** Records linearizable reads and writes of keys. */
export interface RecordedKeys {
  put(key: string, value: string, call: RecordedCall): Promise<{ readonly revision: number }>;
  /** @throws RequestError, as {@link put} does. */
  get(key: string, call: RecordedCall): Promise<Entry | undefined>;
}

/** Records etcd requests to one node. */
export class RecordedEndpoint implements RecordedKeys {
  readonly #endpoint: EtcdEndpoint;
  readonly #history: HistoryRecorder;

  constructor(address: string, history: HistoryRecorder) {
    this.#endpoint = new EtcdEndpoint(address);
    this.#history = history;
  }

  async put(
    key: string,
    value: string,
    { client, timeoutMs }: RecordedCall,
  ): Promise<{ readonly revision: number }> {
    return this.#history.record(
      { client, input: { kind: "put", key, value } },
      () => this.#endpoint.put(key, value, { timeoutMs }),
      ({ revision }) => ({ revision }),
    );
  }

  async get(key: string, { client, timeoutMs }: RecordedCall): Promise<Entry | undefined> {
    const { entry } = await this.#history.record(
      { client, input: { kind: "get", key } },
      () => this.#endpoint.read(key, { timeoutMs }),
      ({ revision, entry: found }) => ({ revision, before: observed(found) }),
    );
    return entry;
  }

  close(): void {
    this.#endpoint.close();
  }
}

/** Records the calls of an SDK client, which the caller must close. */
export class RecordedClient implements RecordedKeys {
  readonly #client: Holdfast;
  readonly #history: HistoryRecorder;

  constructor(client: Holdfast, history: HistoryRecorder) {
    this.#client = client;
    this.#history = history;
  }

  async put(
    key: string,
    value: string,
    { client, timeoutMs }: RecordedCall,
  ): Promise<{ readonly revision: number }> {
    return this.#history.record(
      { client, input: { kind: "put", key, value } },
      () => this.#client.put(key, value, { timeoutMs, previous: true }),
      ({ revision, previous }) => ({ revision, before: observed(previous) }),
    );
  }

  async get(key: string, { client, timeoutMs }: RecordedCall): Promise<Entry | undefined> {
    const { entries } = await this.#history.record(
      { client, input: { kind: "get", key } },
      () => this.#client.range(key, { timeoutMs }),
      (response) => ({ revision: response.revision, before: observed(response.entries[0]) }),
    );
    return entries[0];
  }

  async delete(key: string, { client, timeoutMs }: RecordedCall): Promise<void> {
    await this.#history.record(
      { client, input: { kind: "delete", key } },
      () => this.#client.delete(key, { timeoutMs, previous: true }),
      ({ revision, deleted, previous }): KeyValueOutput => ({
        revision,
        hasDeleted: deleted > 0,
        before: observed(previous[0]),
      }),
    );
  }

  /**
   * Writes the key if it still has this `modRevision` (0: it does not exist). Otherwise reads it.
   */
  async swap(
    key: string,
    { modRevision, value }: { readonly modRevision: number; readonly value: string },
    { client, timeoutMs }: RecordedCall,
  ): Promise<void> {
    const compare = [{ target: "modRevision", is: modRevision }] as const;
    const change = { kind: "put", value } as const;
    await this.#history.record(
      { client, input: { kind: "txn", key, compare, then: change, else: { kind: "get" } } },
      () =>
        this.#client.txn(
          {
            compare: [{ key, modRevision }],
            then: [{ ...change, key }],
            else: [{ kind: "get", key }],
          },
          { timeoutMs },
        ),
      ({ revision, succeeded: hasSucceeded, answers: [response] }) =>
        response?.kind === "range"
          ? { revision, hasSucceeded, before: observed(response.entries[0]) }
          : { revision, hasSucceeded },
    );
  }
}

/** Converts an entry for the checker. */
export function observed(entry: Entry | undefined): ObservedKey | "absent" {
  if (entry === undefined) return "absent";
  const { version, createRevision, modRevision } = entry;
  return { value: entry.text(), version, createRevision, modRevision };
}
