import type { ByteString } from "@holdfast/base";
import { assert, fromByteString, toByteString } from "@holdfast/base";
import type {
  ApplyFailure,
  CommandBatch,
  Compare,
  DeleteRangeOperation,
  KeyValue,
  LeaseOperation,
  Operation,
  OperationResult,
  PutOperation,
  PutResult,
  RangeQuery,
  RangeResult,
  TxnBranchOperation,
  TxnOperation,
  TxnResult,
} from "@holdfast/protocol/commands";
import { applyToAlarms, type NaiveAlarms, rejectedByAlarm } from "./naive-alarms.ts";
import { expireBefore, expireDeadlines } from "./naive-expiry.ts";
import {
  applyToLeases,
  attachedTo,
  expireKeys,
  isPending,
  leaseFor,
  type NaiveLease,
} from "./naive-leases.ts";

interface Version {
  readonly key: ByteString;
  readonly mod: number;
  /** `undefined`: deleted. */
  readonly pair: KeyValue | undefined;
}

interface NaiveSession {
  ackedBelow: number;
  lastIndex: number;
  readonly answers: Map<number, OperationResult>;
  readonly nonces: Map<number, number | undefined>;
}

type Write = { readonly key: ByteString; readonly pair: KeyValue | undefined };

/**
 * A naive model of the state machine: one list with every version of every key, and linear
 * searches.
 */
export class NaiveStore {
  revision = 1;
  index = 0;
  compacted = -1;
  clockMs: number | undefined;
  hasEntryTimes = false;
  isEntryDated = false;
  readonly versions: Version[] = [];
  readonly sessions = new Map<ByteString, NaiveSession>();
  readonly leases = new Map<bigint, NaiveLease>();
  readonly alarms: NaiveAlarms = new Map();
  readonly deletionsMax: number;

  constructor(deletionsMax: number) {
    this.deletionsMax = deletionsMax;
  }

  apply(batch: CommandBatch, timeMs?: number): OperationResult[] {
    this.index += 1;
    this.isEntryDated = timeMs !== undefined;
    this.hasEntryTimes ||= this.isEntryDated;
    if (timeMs !== undefined) this.clockMs = Math.max(this.clockMs ?? 0, timeMs - (timeMs % 10));
    const id = toByteString(batch.session);
    const known = this.sessions.get(id);
    const reason = known && rejectionOf(batch, known);
    if (reason !== undefined) return batch.operations.map(() => this.#failed({ reason }));
    if (known !== undefined) {
      known.lastIndex = this.index;
      known.ackedBelow = Math.max(known.ackedBelow, batch.ackedBelow);
    }
    return batch.operations.map((operation, position) => {
      if (operation.kind === "session-open") return this.#open(id, batch.ackedBelow);
      const session = this.sessions.get(id);
      if (session === undefined) return this.#failed({ reason: "session-expired" });
      const sequence = batch.firstSequence + position;
      if (sequence < session.ackedBelow) return this.#failed({ reason: "sequence-forgotten" });
      if (sequence >= session.ackedBelow + 8192) {
        return this.#failed({ reason: "sequence-beyond-window" });
      }
      const answered = session.answers.get(sequence);
      if (answered !== undefined) return answered;
      const result = this.#once(operation, id);
      const kept: OperationResult =
        weight(result) > 1024 ? { kind: "answer-gone", revision: result.revision } : result;
      session.answers.set(sequence, kept);
      session.nonces.set(sequence, batch.nonce);
      return result;
    });
  }

  /** The result or the error of a read at the latest revision. */
  range(query: RangeQuery): RangeResult | "compacted" | "future-revision" {
    if (query.revision > this.revision) return "future-revision";
    if (query.revision > 0 && query.revision < this.compacted) return "compacted";
    const at = query.revision > 0 ? query.revision : this.revision;
    return rangeOver(this.stateAt(at), query, this.revision);
  }

  /** How many versions the collection keeps. Of a key's changes in a revision, the last counts. */
  versionsLeft(): number {
    const last = new Map<string, Version>();
    for (const version of this.versions) last.set(`${version.mod}/${version.key}`, version);
    const versions = [...last.values()];
    const isSuperseded = ({ key, mod }: Version): boolean =>
      versions.some((one) => one.key === key && one.mod > mod && one.mod <= this.compacted);
    return versions.filter((version) => {
      if (version.mod > this.compacted) return true;
      const isOldDeletion = version.pair === undefined && version.mod < this.compacted;
      return !isSuperseded(version) && !isOldDeletion;
    }).length;
  }

  stateAt(revision: number): Map<ByteString, KeyValue> {
    const state = new Map<ByteString, KeyValue>();
    for (const { key, mod, pair } of this.versions) {
      if (mod > revision) continue;
      if (pair === undefined) state.delete(key);
      else state.set(key, pair);
    }
    return state;
  }

  #open(id: ByteString, ackedBelow: number): OperationResult {
    if (!this.sessions.has(id)) {
      this.sessions.set(id, {
        ackedBelow,
        lastIndex: this.index,
        answers: new Map(),
        nonces: new Map(),
      });
    }
    return { kind: "session-open", revision: this.revision };
  }

  #once(operation: Exclude<Operation, { kind: "session-open" }>, requester: ByteString) {
    if (operation.kind === "session-expire") {
      for (const { session, idleSince } of operation.sessions) {
        const id = toByteString(session);
        const found = this.sessions.get(id);
        if (found !== undefined && id !== requester && found.lastIndex <= idleSince) {
          this.sessions.delete(id);
        }
      }
      return { kind: "session-expire", revision: this.revision } as const;
    }
    assert(operation.kind !== "auth", "no random action changes users");
    if (operation.kind === "alarm") {
      const found = applyToAlarms(this.alarms, operation);
      return { kind: "alarm", revision: this.revision, found } as const;
    }
    const rejected = rejectedByAlarm(this.alarms, operation);
    if (rejected !== undefined) return this.#failed({ reason: rejected });
    if (operation.kind === "compact") return this.#compact(operation.revision);
    assert(operation.kind !== "set-limits", "the model has no limits");
    if (operation.kind === "raise-revision") {
      this.revision = Math.max(this.revision, operation.revision);
      return { kind: "raise-revision", revision: this.revision } as const;
    }
    if (operation.kind === "expire-keys") return expireKeys(this, operation.timeMs, operation.term);
    if (operation.kind === "expire-due") {
      expireDeadlines(this, operation.ids);
      return { kind: "expire-due", revision: this.revision } as const;
    }
    if (isOfLeases(operation)) return applyToLeases(this, operation);
    expireBefore(this, operation);
    const trial = new Trial(this);
    const result = trial.run(operation);
    if (result.kind !== "failed") this.write(trial.writes);
    return result;
  }

  /** Writes the changes, if there are any, as one new revision. */
  write(changes: readonly Write[]): void {
    if (changes.length === 0) return;
    this.revision += 1;
    for (const { key, pair } of changes) this.versions.push({ key, mod: this.revision, pair });
  }

  #compact(revision: number): OperationResult {
    if (revision <= this.compacted) {
      return this.#failed({ reason: "compacted", compactRevision: this.compacted });
    }
    if (revision > this.revision) return this.#failed({ reason: "future-revision" });
    this.compacted = revision;
    return { kind: "compact", revision: this.revision };
  }

  #failed(failure: ApplyFailure): OperationResult {
    return { kind: "failed", revision: this.revision, failure };
  }
}

/** One operation, executed on a copy of the state. */
class Trial {
  readonly writes: Write[] = [];
  readonly #stems: ByteString[] = [];
  readonly #store: NaiveStore;
  readonly #before: ReadonlyMap<ByteString, KeyValue>;
  readonly #state: Map<ByteString, KeyValue>;

  constructor(store: NaiveStore) {
    this.#store = store;
    this.#before = store.stateAt(store.revision);
    this.#state = new Map(this.#before);
  }

  run(operation: PutOperation | TxnOperation | Exclude<TxnBranchOperation, { kind: "range" }>) {
    const failure =
      this.#checkIntegers(operation) ??
      (operation.kind === "put" ? this.#checkLease(operation) : undefined) ??
      this.#check(operation, "put") ??
      this.#check(operation, "range") ??
      this.#checkSums(operation) ??
      this.#checkDeletions(operation);
    if (failure !== undefined) {
      return { kind: "failed", revision: this.#store.revision, failure } as const;
    }
    return this.#do(operation) as Exclude<TxnResult["responses"][number], { kind: "range" }>;
  }

  get #now(): number {
    return this.#store.revision + (this.writes.length > 0 ? 1 : 0);
  }

  #check(operation: TxnBranchOperation, kind: "put" | "range"): ApplyFailure | undefined {
    if (operation.kind === "put" && kind === "put") return this.#checkPut(operation);
    if (operation.kind === "range" && kind === "range") {
      const { revision } = operation.query;
      const compactRevision = this.#store.compacted;
      if (revision > this.#store.revision) return { reason: "future-revision" };
      return revision !== 0 && revision < compactRevision
        ? { reason: "compacted", compactRevision }
        : undefined;
    }
    if (operation.kind === "txn") {
      for (const inner of this.#branch(operation)) {
        const failure = this.#check(inner, kind);
        if (failure !== undefined) return failure;
      }
    }
    return undefined;
  }

  #checkPut(put: PutOperation): ApplyFailure | undefined {
    const missing = !this.#before.has(toByteString(put.key));
    if (missing && (put.ignoreLease || put.ignoreValue)) return { reason: "key-not-found" };
    return this.#checkLease(put);
  }

  #checkLease({ key, lease }: PutOperation): ApplyFailure | undefined {
    if (lease === 0n || isPending(this.#store, lease)) return undefined;
    if (!this.#store.leases.has(lease)) return { reason: "lease-not-found" };
    if (attachedTo(this.#before, lease).length < this.#store.deletionsMax) return undefined;
    const current = this.#before.get(toByteString(key))?.lease;
    return current === lease ? undefined : { reason: "lease-full" };
  }

  #checkIntegers(operation: TxnBranchOperation): ApplyFailure | undefined {
    if (operation.kind !== "txn") return undefined;
    const outcome = operation.compares
      .map((one) => holds(one, this.#before))
      .find((one) => one !== true);
    if (outcome === "not-an-integer") return { reason: outcome };
    return this.#branch(operation)
      .map((inner) => this.#checkIntegers(inner))
      .find(Boolean);
  }

  #checkSums(whole: TxnBranchOperation): ApplyFailure | undefined {
    const chosen = this.#chosen(whole);
    const failureOf = (operation: TxnBranchOperation, at: number): ApplyFailure | undefined => {
      if (operation.kind !== "put" || operation.amount === undefined) return undefined;
      const { amount, bounds } = operation;
      const key = toByteString(operation.key);
      const doomed = chosen
        .slice(0, at)
        .filter((one) => one.kind === "delete-range" && toByteString(one.rangeEnd) === "\0")
        .flatMap((one) =>
          one.kind === "delete-range"
            ? inRange(this.#before, one).filter((pair) => !isSpared(pair, one))
            : [],
        )
        .map((pair) => toByteString(pair.key));
      const sum = added(bounds && doomed.includes(key) ? undefined : this.#before.get(key), amount);
      if (typeof sum !== "number") return { reason: sum };
      if (bounds === undefined || (sum >= bounds.min && sum <= bounds.max)) return undefined;
      const position = putsIn(whole).indexOf(operation);
      return { reason: "out-of-bounds", position, value: sum - amount };
    };
    return chosen.map(failureOf).find(Boolean);
  }

  #chosen(operation: TxnBranchOperation): readonly TxnBranchOperation[] {
    if (operation.kind !== "txn") return [operation];
    return this.#branch(operation).flatMap((inner) => this.#chosen(inner));
  }

  #checkDeletions(operation: TxnBranchOperation): ApplyFailure | undefined {
    const { size } = new Set(this.#doomed(operation));
    return size > this.#store.deletionsMax ? { reason: "too-many-deletions" } : undefined;
  }

  /** The keys in the transaction's deletions, spared or not. A key may occur several times. */
  #doomed(operation: TxnBranchOperation): readonly ByteString[] {
    if (operation.kind === "txn") {
      return this.#branch(operation).flatMap((inner) => this.#doomed(inner));
    }
    if (operation.kind !== "delete-range") return [];
    return inRange(this.#before, operation).map(({ key }) => toByteString(key));
  }

  #branch(txn: TxnOperation): readonly TxnBranchOperation[] {
    return txn.compares.every((one) => holds(one, this.#before) === true)
      ? txn.success
      : txn.failure;
  }

  #do(operation: TxnBranchOperation): TxnResult["responses"][number] {
    if ("queue" in operation) throw new Error("this model has no queues");
    switch (operation.kind) {
      case "put":
        if (operation.isAppend) return this.#append(operation);
        return operation.amount === undefined
          ? this.#put(operation)
          : this.#add(operation, operation.amount);
      case "delete-range": {
        const gone = inRange(this.#state, operation).filter((pair) => !isSpared(pair, operation));
        for (const { key } of gone) {
          this.#state.delete(toByteString(key));
          this.writes.push({ key: toByteString(key), pair: undefined });
        }
        return {
          kind: "delete-range",
          revision: this.#now,
          deleted: gone.length,
          prevKvs: operation.prevKv ? gone : [],
        };
      }
      case "range": {
        const { query } = operation;
        const isPast = query.revision > 0 && query.revision < this.#now;
        const state = isPast ? this.#store.stateAt(query.revision) : this.#state;
        return { kind: "range", range: rangeOver(state, query, this.#now) };
      }
      case "txn": {
        const branch = this.#branch(operation);
        const responses = branch.map((inner) => this.#do(inner));
        const succeeded = operation.compares.every((one) => holds(one, this.#before) === true);
        return { kind: "txn", revision: this.#now, succeeded, responses };
      }
    }
  }

  #append(put: PutOperation): PutResult {
    const stem = toByteString(put.key);
    const earlier = this.#stems.filter((one) => one === stem).length;
    this.#stems.push(stem);
    const number = `${this.#store.revision + 1}`.padStart(16, "0") + `${earlier}`.padStart(4, "0");
    const key = fromByteString(stem + number);
    return { ...this.#put({ ...put, key }), key };
  }

  #add(put: PutOperation, amount: number): PutResult {
    const old = this.#state.get(toByteString(put.key));
    const sum = added(old, amount);
    if (typeof sum !== "number") return { kind: "put", revision: this.#now, prevKv: undefined };
    const value = fromByteString(`${sum}`);
    const isDated = this.#store.isEntryDated || put.clockOffsetMs !== undefined;
    const ignoreLease = isDated ? Boolean(old?.lease) : old !== undefined;
    return { ...this.#put({ ...put, value, ignoreLease }), sum };
  }

  #put(put: PutOperation): PutResult {
    const key = toByteString(put.key);
    const old = this.#state.get(key);
    const pair: KeyValue = {
      key: put.key,
      value: put.ignoreValue ? (old?.value ?? new Uint8Array(0)) : put.value,
      createRevision: old?.createRevision ?? this.#store.revision + 1,
      modRevision: this.#store.revision + 1,
      version: (old?.version ?? 0) + 1,
      lease: put.ignoreLease ? (old?.lease ?? 0n) : leaseFor(this.#store, put, this.#now),
    };
    this.#state.set(key, pair);
    this.writes.push({ key, pair });
    return { kind: "put", revision: this.#now, prevKv: put.prevKv ? old : undefined };
  }
}

function rejectionOf(batch: CommandBatch, session: NaiveSession) {
  const { firstSequence, ackedBelow, nonce, operations } = batch;
  if (nonce !== undefined && (firstSequence < ackedBelow || firstSequence < session.ackedBelow))
    return "sequence-forgotten";
  const isReused = operations.some((_, position) => {
    const sequence = firstSequence + position;
    return (
      sequence >= session.ackedBelow &&
      session.nonces.has(sequence) &&
      session.nonces.get(sequence) !== nonce
    );
  });
  return isReused ? "sequence-reused" : undefined;
}

function isSpared({ key, lease }: KeyValue, { sparesClaims }: DeleteRangeOperation): boolean {
  const id = lease.toString(16);
  return sparesClaims === true && /^486.{13}$/.test(id) && toByteString(key).endsWith(`/${id}`);
}

function added(pair: KeyValue | undefined, amount: number) {
  const text = pair === undefined ? "0" : toByteString(pair.value);
  if (`${Number.parseInt(text, 10)}` !== text) return "not-an-integer";
  const sum = BigInt(text) + BigInt(amount);
  return sum >= 2n ** 53n || sum <= -(2n ** 53n) ? "overflow" : Number(sum);
}

function putsIn(operation: TxnBranchOperation): readonly TxnBranchOperation[] {
  if (operation.kind === "txn") return [...operation.success, ...operation.failure].flatMap(putsIn);
  return operation.kind === "put" ? [operation] : [];
}

function isOfLeases(operation: Operation): operation is LeaseOperation {
  return operation.kind.startsWith("lease-");
}

function inRange(
  state: ReadonlyMap<ByteString, KeyValue>,
  request: { readonly key: Uint8Array; readonly rangeEnd: Uint8Array },
): KeyValue[] {
  const from = toByteString(request.key);
  const end = toByteString(request.rangeEnd);
  return [...state.entries()]
    .filter(([key]) => (end === "" ? key === from : key >= from && (end === "\0" || key < end)))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, pair]) => pair);
}

function rangeOver(
  state: ReadonlyMap<ByteString, KeyValue>,
  query: RangeQuery,
  revision: number,
): RangeResult {
  const all = inRange(state, query);
  const count = all.length;
  if (query.countOnly) return { revision, kvs: [], more: false, count };
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision, limit } = query;
  const bounded = minModRevision || maxModRevision || minCreateRevision || maxCreateRevision;
  let kvs = query.sortOrder === "none" && !bounded && limit > 0 ? all.slice(0, limit + 1) : all;
  if (maxModRevision) kvs = kvs.filter((kv) => kv.modRevision <= maxModRevision);
  if (minModRevision) kvs = kvs.filter((kv) => kv.modRevision >= minModRevision);
  if (maxCreateRevision) kvs = kvs.filter((kv) => kv.createRevision <= maxCreateRevision);
  if (minCreateRevision) kvs = kvs.filter((kv) => kv.createRevision >= minCreateRevision);
  const by = {
    key: (kv: KeyValue) => toByteString(kv.key),
    value: (kv: KeyValue) => toByteString(kv.value),
    version: (kv: KeyValue) => kv.version,
    create: (kv: KeyValue) => kv.createRevision,
    mod: (kv: KeyValue) => kv.modRevision,
  }[query.sortTarget];
  const sign = query.sortOrder === "descend" ? -1 : 1;
  kvs = [...kvs].sort((a, b) => (by(a) === by(b) ? 0 : by(a) < by(b) ? -sign : sign));
  const more = limit > 0 && kvs.length > limit;
  if (more) kvs = kvs.slice(0, limit);
  if (query.keysOnly) kvs = kvs.map((kv) => ({ ...kv, value: new Uint8Array(0) }));
  return { revision, kvs, more, count };
}

function holds(compare: Compare, state: ReadonlyMap<ByteString, KeyValue>) {
  const found = inRange(state, compare);
  if (compare.target === "count")
    return test(BigInt(found.length), compare.operand, compare.result);
  if (found.length === 0) {
    return compare.target !== "value" && test(0n, compare.operand, compare.result);
  }
  if (compare.target === "integer") {
    const outcomes = found.map((kv) =>
      added(kv, 0) === "not-an-integer"
        ? ("not-an-integer" as const)
        : test(BigInt(toByteString(kv.value)), compare.operand, compare.result),
    );
    return outcomes.find((one) => one !== true) ?? true;
  }
  return found.every((kv) => {
    if (compare.target === "value") {
      return test(toByteString(kv.value), toByteString(compare.operand), compare.result);
    }
    const actual = {
      version: BigInt(kv.version),
      create: BigInt(kv.createRevision),
      mod: BigInt(kv.modRevision),
      lease: kv.lease,
    }[compare.target];
    return test(actual, compare.operand, compare.result);
  });
}

function test<Value extends bigint | string>(
  actual: Value,
  operand: Value,
  result: Compare["result"],
): boolean {
  return {
    equal: actual === operand,
    "not-equal": actual !== operand,
    greater: actual > operand,
    less: actual < operand,
  }[result];
}

/**
 * docs/reference/formats/state.md: 16 bytes for each result, 8 for each lease, and 32 for each pair
 * with its key and value.
 */
function weight(result: OperationResult | TxnResult["responses"][number]): number {
  const pairs = (kvs: readonly KeyValue[]) =>
    kvs.map((kv) => 32 + kv.key.length + kv.value.length).reduce((a, b) => a + b, 0);
  if (result.kind === "put") return 16 + pairs(result.prevKv === undefined ? [] : [result.prevKv]);
  if (result.kind === "delete-range") return 16 + pairs(result.prevKvs);
  if (result.kind === "range") return 16 + pairs(result.range.kvs);
  if (result.kind === "lease-renew") return 16 + 8 * result.ttls.length;
  if (result.kind === "txn") return result.responses.map(weight).reduce((a, b) => a + b, 16);
  return 16;
}
