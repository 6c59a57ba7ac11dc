import { fromByteString, HoldfastError, type Revision, toByteString } from "@holdfast/base";
import { pointQuery, type RangeQuery } from "@holdfast/protocol/commands";
import type { Dice } from "../dice.ts";
import type { ReceivedEvent } from "../invariants/watch-checker.ts";
import type { Machine } from "../machine/machine.ts";
import { ensure } from "../violation.ts";
import type { Workload } from "./workload.ts";

const TIMEOUT_MS = 1_000;
/** The average time between the revision and its list, in which writers change the keys. */
const DELAY_MS = 200;
const LIMIT_MAX = 8;

/**
 * Follows a watch of all changes since the first revision, and checks that random pages at its
 * revisions agree with it (I24).
 */
export class ListClient {
  readonly #workload: Workload;
  readonly #dice: Dice;
  /** The revision of each key's last put. */
  readonly #keys = new Map<string, Revision>();
  #revision: Revision = 1;
  #isListing = false;

  constructor(workload: Workload, dice: Dice) {
    this.#workload = workload;
    this.#dice = dice;
  }

  received({ kind, key, revision }: ReceivedEvent): void {
    if (revision > this.#revision && !this.#isListing) this.#list().catch(this.#workload.failed);
    this.#revision = revision;
    if (kind === "put") this.#keys.set(key, revision);
    else this.#keys.delete(key);
  }

  async #list(): Promise<void> {
    const dice = this.#dice;
    const all = [...this.#keys.keys()].sort();
    const keys = all.slice(dice.below(all.length + 1));
    const query: RangeQuery = {
      ...pointQuery(fromByteString(keys[0] ?? "\u00ff")),
      rangeEnd: Uint8Array.of(0),
      revision: this.#revision,
      limit: 1 + dice.below(LIMIT_MAX),
      sortOrder: dice.chance(0.5) ? "ascend" : "descend",
    };
    if (query.sortOrder === "descend") keys.reverse();
    const page = keys.slice(0, query.limit).map((key) => `${key}@${this.#keys.get(key)}`);
    const expected = `${page} of ${keys.length}`;
    this.#isListing = true;
    await this.#workload.timeline.pause(dice.exponential(DELAY_MS));
    const found = await this.#read(query);
    this.#isListing = false;
    ensure(found === undefined || found === expected, "I24", () => {
      return `a list at revision ${query.revision} has ${found}, but a watch leads to ${expected}`;
    });
  }

  /** Returns `undefined` if the node does not respond, or does not have the revision. */
  async #read(query: RangeQuery): Promise<string | undefined> {
    const { machines, unary, marks } = this.#workload;
    const context = { timeoutMs: TIMEOUT_MS, requireLeader: false, identity: unary.identity };
    try {
      const response = await unary.call(
        this.#dice.pick(machines) as Machine,
        TIMEOUT_MS,
        async (executor) =>
          executor.run({ kind: "range", query }, { ...context, serializable: true }),
      );
      if (!("count" in response)) return undefined;
      marks.hit("list at an earlier revision");
      const page = response.kvs.map(
        ({ key, modRevision }) => `${toByteString(key)}@${modRevision}`,
      );
      return `${page} of ${response.count}`;
    } catch (error) {
      if (!(error instanceof HoldfastError) || error.code === "VIOLATION") throw error;
      return undefined;
    }
  }
}
