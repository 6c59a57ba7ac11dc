import { fromByteString, hexId, toByteString } from "@holdfast/base";
import { HistoryRecorder } from "@holdfast/checker";
import type { Keyspace } from "@holdfast/keyspaces";
import { pointQuery } from "@holdfast/protocol/commands";
import { UNIQUE_PREFIX, uniqueKey } from "../clients/call-loop.ts";
import { EtcdClients } from "../clients/etcd-clients.ts";
import type { Workload } from "../clients/workload.ts";
import type { Dice } from "../dice.ts";
import { UniqueWrites } from "../invariants/unique-writes.ts";
import { ensure } from "../violation.ts";

/** A restored keyspace begins with this key at this revision. */
export const RESTORED: { readonly key: string; readonly revision: number } = {
  key: uniqueKey("restored", 0),
  revision: 2,
};
const CALL_MS = 5_000;

/**
 * The clients of one keyspace, from its creation to its drop. Each of their values begins with its
 * id.
 */
export class KeyspaceClients {
  readonly history: HistoryRecorder;
  readonly callers: EtcdClients;
  readonly #keyspace: Keyspace;
  readonly #uniqueWrites = new UniqueWrites();

  constructor(keyspace: Keyspace, workload: Workload, dice: Dice) {
    this.history = new HistoryRecorder({ now: () => workload.timeline.now });
    this.#keyspace = keyspace;
    const own = { ...workload, history: this.history, uniqueWrites: this.#uniqueWrites };
    this.callers = new EtcdClients(own, dice, keyspace);
    if (!keyspace.isRestoring) return;
    this.#uniqueWrites.begin(RESTORED.key);
    this.#uniqueWrites.acknowledged(RESTORED.key, RESTORED.revision);
  }

  /**
   * Writes a key, reads all keys, and compares them with the responses so far. The callers must
   * have stopped.
   */
  async check(): Promise<void> {
    await this.callers.putUnique(0, CALL_MS);
    const all = { ...pointQuery(fromByteString("\0")), rangeEnd: fromByteString("\0") };
    const { kvs } = await this.callers.range(all, CALL_MS);
    const found = kvs.map((pair) => [toByteString(pair.key), pair] as const);
    for (const [key, { value }] of found) {
      ensure(toByteString(value).startsWith(hexId(this.#keyspace.id)), "I39", () => {
        return `${key} in ${this.#keyspace.name} has a value of another keyspace`;
      });
    }
    this.#uniqueWrites.check(new Map(found.filter(([key]) => key.startsWith(UNIQUE_PREFIX))));
  }
}
