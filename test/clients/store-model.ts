import type {
  BytesLike,
  Comparison,
  KeySelector,
  RangeSelection,
  TxnRequestOperation,
} from "@holdfast/client";

/** Key and value are hexadecimal, which sorts as the bytes do. */
export interface Row {
  readonly key: string;
  readonly value: string;
  readonly version: number;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly lease: bigint;
}

export type Answer =
  | { readonly sum: number }
  | { readonly rows: readonly Row[]; readonly count?: number; readonly more?: boolean }
  | { readonly succeeded: boolean; readonly answers: readonly Answer[] };

const MISSING: Row = {
  key: "",
  value: "",
  version: 0,
  createRevision: 0,
  modRevision: 0,
  lease: 0n,
};
const SORTED_BY = {
  key: "key",
  value: "value",
  version: "version",
  create: "createRevision",
  mod: "modRevision",
} as const;
const SIGNS = { equal: [0], "not-equal": [-1, 1], less: [-1], greater: [1] };

/** What the calls of the SDK mean, without its code. A call may contain one write. */
export class StoreModel {
  /** `rows` is empty for a deletion. */
  readonly changes: { key: string; revision: number; rows: readonly Row[] }[] = [];
  readonly #rows = new Map<string, Row>();
  #revision: number;

  /** An empty store at this revision. */
  constructor(revision: number) {
    this.#revision = revision;
  }

  call(call: TxnRequestOperation): Answer {
    switch (call.kind) {
      case "append":
        throw new Error("the model has no append");
      case "put": {
        const rows = this.#select(call.key);
        this.#put(hexOf(call.key), hexOf(call.value));
        return { rows: call.previous ? rows : [] };
      }
      case "add": {
        const [row] = this.#select(call.key);
        const sum = Number(Buffer.from(row?.value ?? "", "hex")) + call.amount;
        this.#put(hexOf(call.key), hexOf(`${sum}`));
        return { sum };
      }
      case "delete": {
        const isAll = typeof call.keys === "object" && "all" in call.keys;
        const rows = this.#select(isAll ? { prefix: "" } : (call.keys as KeySelector));
        this.#delete(rows);
        return { rows: call.previous ? rows : [], count: rows.length };
      }
      case "get":
        return this.#range(call.key, {});
      case "range":
        return this.#range(call.keys, call);
      case "txn": {
        const succeeded = (call.compare ?? []).every((one) => this.#matches(one));
        const branch = (succeeded ? call.then : call.else) ?? [];
        return { succeeded, answers: branch.map((one) => this.call(one)) };
      }
    }
  }

  #put(key: string, value: string): void {
    const revision = ++this.#revision;
    const { version = 0, createRevision = revision } = this.#rows.get(key) ?? {};
    const row = {
      key,
      value,
      version: version + 1,
      createRevision,
      modRevision: revision,
      lease: 0n,
    };
    this.#rows.set(key, row);
    this.changes.push({ key, revision, rows: [row] });
  }

  #delete(rows: readonly Row[]): void {
    if (rows.length > 0) this.#revision++;
    for (const { key } of rows) {
      this.#rows.delete(key);
      this.changes.push({ key, revision: this.#revision, rows: [] });
    }
  }

  #range(keys: KeySelector, { limit, order, sortBy = "key", keysOnly }: RangeSelection): Answer {
    const field = SORTED_BY[sortBy];
    const all = this.#select(keys).sort((a, b) => sign(a[field], b[field]));
    if (order === "descend") all.reverse();
    const rows = all
      .slice(0, limit || undefined)
      .map((row) => (keysOnly ? { ...row, value: "" } : row));
    return { rows, count: all.length, more: rows.length < all.length };
  }

  #matches({ key, is = "equal", value, ...numbers }: Comparison): boolean {
    const rows = this.#select(key);
    // A missing key has no value, and all its numbers are 0.
    if (rows.length === 0 && value !== undefined) return false;
    const operands =
      value === undefined ? numbers : { ...numbers, value: hexOf(value as BytesLike) };
    return (rows.length === 0 ? [MISSING] : rows).every((row) =>
      Object.entries(operands).every(([field, operand]) =>
        SIGNS[is].includes(sign(row[field as keyof Row], operand)),
      ),
    );
  }

  #select(keys: KeySelector): Row[] {
    const rows = [...this.#rows.values()].filter(({ key }) => selects(keys, key));
    return rows.sort((a, b) => sign(a.key, b.key));
  }
}

export function selects(keys: KeySelector, key: string): boolean {
  if (typeof keys === "string" || keys instanceof Uint8Array) return key === hexOf(keys);
  if (keys.prefix !== undefined) return key.startsWith(hexOf(keys.prefix));
  return key >= hexOf(keys.from) && (keys.to === undefined || key < hexOf(keys.to));
}

export function hexOf(bytes: BytesLike): string {
  return Buffer.from(bytes).toString("hex");
}

function sign<Value>(a: Value, b: Value): number {
  return Number(a > b) - Number(a < b);
}
