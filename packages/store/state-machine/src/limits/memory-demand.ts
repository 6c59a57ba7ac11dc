import { type Steps, toByteString } from "@holdfast/base";
import type {
  Operation,
  PutOperation,
  RangeQuery,
  TxnBranchOperation,
} from "@holdfast/protocol/commands";
import { bytesOfRanges } from "../apply/revision-deletions.ts";
import { KEY_INDEX_LIMITS } from "../key-index/key-index-limits.ts";
import { readCurrent } from "../read/current-rows.ts";
import { EventReader, loadValue } from "../read/load-events.ts";
import { PAGE_ROWS, planRange } from "../read/range-plan.ts";
import { ResponseBudget } from "../read/response-budget.ts";
import {
  type RowSource,
  revisionRejection,
  type StatePoint,
  sourceAt,
} from "../read/state-point.ts";
import { countKeys, type VersionsPage, versionsAt } from "../read/versions-at.ts";
import { isEmptyRange, type KeyRange, keyRange } from "../rows/row-layout.ts";
import type { StateMachine } from "../state-machine.ts";

/** Deletes below this fraction of the key limit skip the scan that measures key lengths. */
const UNMEASURED_SHARE = 1 / 16;

/** In bytes. */
interface MemoryLimits {
  /** For the values that operations copy or sort. */
  readonly resultBytesMax: number;
  /** For the keys that they delete. */
  readonly heldBytesMax: number;
}

/** The limit that operations exceed. */
export type Excess = "deletions" | "lease-keys" | "expiring-keys" | "values";

/**
 * The stored data that a member would hold in memory while it applies operations. Only used before
 * a keyspace has replicated limits (decision 81). Both branches of a transaction count.
 */
export class MemoryDemand {
  /** The number of leases that the operations may create, also for a TTL. */
  grants = 0;
  opensSession = false;
  readonly #operations: readonly Operation[];
  readonly #machine: StateMachine;
  readonly #keysMax: number;
  readonly #deletions: KeyRange[] = [];
  readonly #ofFullLeases: PutOperation[] = [];
  readonly #copies: PutOperation[] = [];
  readonly #sorts: RangeQuery[] = [];
  readonly #newTimesToLive = new Set<number>();
  #overfillsSharedLease = false;

  /** @param keysMax The limit for the deleted keys, and for the keys of one lease. */
  constructor(operations: readonly Operation[], machine: StateMachine, keysMax: number) {
    this.#operations = operations;
    this.#machine = machine;
    this.#keysMax = keysMax;
    for (const operation of operations) this.#add(operation);
  }

  /** Whether the operations certainly fit. Otherwise {@link excess} must read the state. */
  get isSmall(): boolean {
    if (this.#overfillsSharedLease) return false;
    // One value is no larger than the request that wrote it.
    if (this.#copies.length > 1 || this.#sorts.length + this.#ofFullLeases.length > 0) return false;
    let keys = 0;
    for (const range of this.#deletions) {
      const { count, uncounted } = this.#machine.keyIndex.count(range, Number.POSITIVE_INFINITY);
      keys += count + 2 * uncounted.length * KEY_INDEX_LIMITS.pageKeysMax;
    }
    return keys <= UNMEASURED_SHARE * this.#keysMax;
  }

  /**
   * Returns `undefined` if the operations fit. It holds only one large value at a time.
   */
  *excess(point: StatePoint, limits: MemoryLimits): Steps<Excess | undefined> {
    const { auth } = this.#machine;
    // A forbidden operation fails without any work, and must not reveal the size of foreign data.
    const permitted: Operation[] = [];
    for (const one of this.#operations) {
      if (!auth.isEnabled || (yield* auth.rejection(one, one.user)) === undefined)
        permitted.push(one);
    }
    return yield* new MemoryDemand(permitted, this.#machine, this.#keysMax).#measure(point, limits);
  }

  *#measure(
    point: StatePoint,
    { resultBytesMax, heldBytesMax }: MemoryLimits,
  ): Steps<Excess | undefined> {
    if (this.#overfillsSharedLease) return "expiring-keys";
    const budget = new ResponseBudget(resultBytesMax);
    const source = sourceAt(point, this.#machine.layout, budget);
    if (yield* this.#deletesTooMuch(source, heldBytesMax)) return "deletions";
    for (const { key, lease } of this.#ofFullLeases) {
      if ((yield* readCurrent(source, toByteString(key)))?.lease !== lease) return "lease-keys";
    }
    for (const put of this.#copies) yield* weighCopy(put, source);
    for (const query of this.#sorts) {
      if (revisionRejection(query, point) === undefined) yield* weighSort(query, source);
    }
    return budget.isExceeded ? "values" : undefined;
  }

  *#deletesTooMuch(source: RowSource, bytesMax: number): Steps<boolean> {
    let keys = 0;
    for (const range of this.#deletions) {
      keys += yield* countKeys(source, range, source.revision);
      if (keys > this.#keysMax) return true;
    }
    return keys > 1 && (yield* bytesOfRanges(this.#deletions, source, bytesMax)) > bytesMax;
  }

  #add(one: Operation | TxnBranchOperation): void {
    switch (one.kind) {
      case "put":
        return this.#addPut(one);
      case "txn":
        for (const inner of [...one.success, ...one.failure]) this.#add(inner);
        return;
      case "delete-range":
        if (one.rangeEnd.length > 0 && !isEmptyRange(keyRange(one)))
          this.#deletions.push(keyRange(one));
        return;
      case "range":
        if (one.query.sortTarget === "value") this.#sorts.push(one.query);
        return;
      case "session-open":
        this.opensSession = true;
        return;
      case "lease-grant":
        // The lease exists if the client repeats an applied batch.
        if (this.#machine.leases.find(one.id) === undefined) this.grants++;
    }
  }

  #addPut(put: PutOperation): void {
    if (put.ignoreValue) this.#copies.push(put);
    // No member can reject the end of a lease, so its size has the limit of a deletion.
    if (put.lease !== 0n && (this.#machine.leases.find(put.lease)?.keys ?? 0) >= this.#keysMax)
      this.#ofFullLeases.push(put);
    if (put.ttlSeconds !== undefined) this.#addExpiring(put.ttlSeconds);
  }

  #addExpiring(ttlSeconds: number): void {
    const shared = this.#machine.leases.sharedFor(ttlSeconds);
    if (shared !== undefined) this.#overfillsSharedLease ||= shared.keys >= this.#keysMax;
    else if (!this.#newTimesToLive.has(ttlSeconds)) {
      this.#newTimesToLive.add(ttlSeconds);
      this.grants++;
    }
  }
}

function* weighCopy({ key }: PutOperation, source: RowSource): Steps<void> {
  if (source.budget.isExceeded) return;
  const record = yield* readCurrent(source, toByteString(key));
  if (record !== undefined) source.budget.spendValue((yield* loadValue(record, source)).length);
}

function* weighSort(query: RangeQuery, source: RowSource): Steps<void> {
  const { budget } = source;
  const revision = query.revision > 0 ? query.revision : source.revision;
  let { take: left, matches } = planRange(query);
  let rest: KeyRange | undefined = keyRange(query);
  while (rest !== undefined && !isEmptyRange(rest) && left > 0 && !budget.isExceeded) {
    const scan = { limit: Math.min(left, PAGE_ROWS), reverse: false, withValues: false };
    const page: VersionsPage = yield* versionsAt(source, rest, revision, scan);
    const events = new EventReader(
      source,
      page.versions.map(({ version }) => version),
      true,
    );
    for (const { key } of page.versions) {
      const event = yield* events.next();
      if (matches?.(event) === false) continue;
      budget.holdKey();
      budget.spendPair(key.length, event.value.length);
      if (budget.isExceeded) return;
    }
    left -= page.versions.length;
    rest = page.rest;
  }
}
