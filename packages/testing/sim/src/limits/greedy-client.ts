import type { CallContext, Executor, LeaseService } from "@holdfast/api";
import { fromByteString, HoldfastError, type Millis, toByteString } from "@holdfast/base";
import { type OperationResult, pointQuery } from "@holdfast/protocol/commands";
import type { Destination } from "@holdfast/replica-host";
import type { Workload } from "../clients/workload.ts";
import type { Dice } from "../dice.ts";
import type { Machine } from "../machine/machine.ts";
import type { Situation } from "../marks.ts";
import { CallLostError } from "../wire/unary-wire.ts";

const CALL_MS: Millis = 3_000;
const PREFIX = "greedy/";
const FOLDERS = 3;
/** Its leases expire during a run, or only when it revokes them. */
const TTL_SECONDS = [8, 3_600, 3_600];
const MARKS: Readonly<Record<string, Situation>> = {
  "too-many-deletions": "deletion too large",
  "lease-full": "lease full",
  "too-many-leases": "too many leases",
  "no-space": "put rejected by the alarm",
  NO_SPACE: "put rejected by the leader",
};

type Act<Answer> = (executor: Executor, lease: LeaseService, context: CallContext) => Answer;

/** Sends valid requests that run into all limits of a keyspace, and deletes its data in the end. */
export class GreedyClient {
  readonly #workload: Workload;
  readonly #dice: Dice;
  readonly #keyspace: Destination | undefined;
  /** Also the leases with an unknown outcome. */
  readonly #mayExist = new Set<bigint>();
  #lastId = 0n;
  #granted: bigint[] = [];
  #keys = 0;
  #isStopped = false;

  /** @param keyspace `undefined` for `default` */
  constructor(workload: Workload, dice: Dice, keyspace: Destination | undefined) {
    this.#workload = workload;
    this.#dice = dice;
    this.#keyspace = keyspace;
  }

  get name(): string {
    return this.#keyspace?.name ?? "default";
  }

  start(): void {
    const dice = this.#dice;
    const bytesMax = dice.pick([100, 4_000, 8_000]);
    this.#every(dice.logarithmic(30, 200), () => this.put(dice.below(bytesMax), 0n));
    this.#every(100, () => this.put(0, dice.pick(this.#granted.slice(0, 3)) ?? 0n));
    this.#every(dice.logarithmic(80, 300), () => this.grant(dice.pick(TTL_SECONDS) ?? 0));
    this.#every(dice.logarithmic(2_000, 10_000), () => {
      const folder = `${PREFIX}${dice.below(FOLDERS)}`;
      return this.#delete(folder, `${folder}0`);
    });
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Rejects if the cluster rejects the put. */
  async put(valueBytes: number, lease: bigint): Promise<void> {
    const dice = this.#dice;
    const name = `${PREFIX}${dice.below(FOLDERS)}/${this.#keys++}`;
    const key = fromByteString(name.padEnd(dice.pick([0, 0, 100, 500]) ?? 0, "k"));
    const flags = { prevKv: false, ignoreValue: false, ignoreLease: false };
    const put = { kind: "put", key, value: new Uint8Array(valueBytes), lease, ...flags } as const;
    const reason = await this.#write((executor, _, context) => executor.run(put, context));
    if (reason === "lease-not-found") this.#granted = this.#granted.filter((id) => id !== lease);
    if (reason !== undefined) throw new CallLostError(reason, "not-applied");
  }

  /** Rejects if the cluster rejects the lease. */
  async grant(ttlSeconds: number): Promise<void> {
    const id = ++this.#lastId;
    this.#mayExist.add(id);
    const reason = await this.#write((_, lease, context) =>
      lease.grant({ id, ttlSeconds }, context),
    );
    if (reason === undefined) return void this.#granted.push(id);
    this.#mayExist.delete(id);
    throw new CallLostError(reason, "not-applied");
  }

  /**
   * Deletes all its keys, in steps that shrink to the limit, and all its leases. May be repeated.
   */
  async cleanUp(): Promise<void> {
    const range = { ...pointQuery(fromByteString(PREFIX)), rangeEnd: fromByteString("greedy0") };
    for (let limit = 64; ;) {
      const page = await this.#call("read", (executor, _, context) =>
        executor.run({ kind: "range", query: { ...range, limit, keysOnly: true } }, context),
      );
      const last = "kvs" in page ? page.kvs.at(-1) : undefined;
      if (last === undefined) break;
      const reason = await this.#delete(PREFIX, `${toByteString(last.key)}\0`);
      if (reason !== undefined) limit = Math.ceil(limit / 2);
    }
    for (const id of this.#mayExist) {
      await this.#write((_, lease, context) => lease.revoke(id, context));
      this.#mayExist.delete(id);
    }
  }

  #delete(from: string, to: string): Promise<string | undefined> {
    const [key, rangeEnd] = [fromByteString(from), fromByteString(to)];
    const deletion = { kind: "delete-range", key, rangeEnd, prevKv: false } as const;
    return this.#write((executor, _, context) => executor.run(deletion, context));
  }

  /** Resolves with the reason if the state machine has rejected the write. */
  async #write(act: Act<object | Promise<object>>): Promise<string | undefined> {
    const result = (await this.#call("write", act)) as OperationResult;
    if (result.kind !== "failed") return undefined;
    this.#mark(result.failure.reason);
    return result.failure.reason;
  }

  #call<Answer>(kind: "read" | "write", act: Act<Answer>): Promise<Awaited<Answer>> {
    const { unary, machines } = this.#workload;
    return unary.call(
      this.#dice.pick(machines) as Machine,
      CALL_MS,
      async (executor, lease, caller): Promise<Awaited<Answer>> =>
        await act(executor, lease, { timeoutMs: CALL_MS, requireLeader: false, caller }),
      { keyspace: this.#keyspace, kind },
    );
  }

  #mark(reason: string): void {
    const mark = MARKS[reason];
    if (mark !== undefined) this.#workload.marks.hit(mark);
  }

  /** The calls overlap, so some arrive at nodes that lag or are paused. */
  #every(meanMs: Millis, act: () => Promise<unknown>): void {
    const { timeline, failed } = this.#workload;
    timeline.after(this.#dice.exponential(meanMs), () => {
      if (this.#isStopped) return;
      act().catch((failure: unknown) => {
        if (failure instanceof HoldfastError && failure.code !== "VIOLATION")
          this.#mark(failure.code);
        else failed(failure);
      });
      this.#every(meanMs, act);
    });
  }
}
