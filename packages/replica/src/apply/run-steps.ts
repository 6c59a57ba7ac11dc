import {
  assert,
  assertNever,
  type ByteString,
  type LogIndex,
  type Row,
  type RowAnswer,
  type RowNeed,
  type RowScan,
  type Steps,
} from "@holdfast/base";
import type { Slices } from "./slices.ts";

export type RowsNeed = Omit<Extract<RowNeed, { readonly kind: "rows" }>, "kind">;

/** Supplies the rows of a resumable computation. */
export interface RowSource {
  /** With `mayBeShort`, it may return the short form of the row (decision 52). */
  get(key: ByteString, mayBeShort?: boolean): Uint8Array | undefined;
  /** Reads off the event loop. */
  rows(keys: readonly ByteString[]): Promise<readonly (Uint8Array | undefined)[]>;
  scan(scan: RowScan): Promise<readonly Row[]>;
  /** Whether {@link get} finds the row in memory. Absent if the source does not know. */
  isInMemory?(key: ByteString, mayBeShort?: boolean): boolean;
  /** Called once, before the first wait, so that the source can preserve the state of this moment for later reads. */
  beforeWait?(): void;
  /**
   * Allows everything written so far to become durable, and waits until the store has memory for
   * more. Absent if the computation only reads.
   */
  commit?(appliedIndex: LogIndex): Promise<void> | undefined;
  /** Whether rows that are not in memory should be read off the event loop. */
  readonly readsNeedThreadPool: boolean;
  /** Whether fast reads that do not fit into a slice wait for the next one, instead of using the thread pool. */
  readonly readsInSlices?: boolean;
}

/**
 * Runs a computation to its end. Returns the result synchronously if the computation only reads
 * single rows, none of them is slow to read, and the slice is long enough. Otherwise it continues
 * in later event-loop iterations. Most writes end synchronously, and a promise would cost more than
 * such a write.
 */
export function runSteps<Result>(
  steps: Steps<Result>,
  source: RowSource,
  slices: Slices,
): Result | Promise<Result> {
  let step = steps.next();
  while (step.done !== true) {
    const { value: need } = step;
    const found = need.kind === "rows" ? readSync(need, source, slices) : undefined;
    if (need.kind !== "rows" || found?.length !== need.keys.length) {
      return runAsync(steps, { need, found }, source, slices);
    }
    step = steps.next(found);
  }
  return step.value;
}

type Values = readonly (Uint8Array | undefined)[];

interface PartialAnswer {
  readonly need: RowNeed;
  /** The first of the needed rows, up to where the synchronous read stopped. */
  readonly found: Values | undefined;
}

async function runAsync<Result>(
  steps: Steps<Result>,
  first: PartialAnswer,
  source: RowSource,
  slices: Slices,
): Promise<Result> {
  source.beforeWait?.();
  let answer = await complete(first, source, slices);
  while (true) {
    // Many computations may get their rows at once. Together they get one slice per iteration.
    if (slices.checkOver()) await slices.next();
    const step = steps.next(answer);
    if (step.done === true) return step.value;
    const { value: need } = step;
    const found = need.kind === "rows" ? readSync(need, source, slices) : undefined;
    answer = await complete({ need, found }, source, slices);
  }
}

/** Reads rows, in order, until the slice ends or a read would be slow. */
function readSync({ keys, mayBeShort }: RowsNeed, source: RowSource, slices: Slices): Values {
  const found: (Uint8Array | undefined)[] = [];
  for (const key of keys) {
    if (slices.checkOver()) break;
    if (source.readsNeedThreadPool && source.isInMemory?.(key, mayBeShort) !== true) break;
    found.push(source.get(key, mayBeShort));
  }
  return found;
}

async function complete(
  { need, found = [] }: PartialAnswer,
  source: RowSource,
  slices: Slices,
): Promise<RowAnswer> {
  switch (need.kind) {
    case "rows": {
      const { keys, mayBeShort } = need;
      let values = found;
      while (values.length < keys.length && source.readsInSlices && !source.readsNeedThreadPool) {
        await slices.next();
        const rest = { keys: keys.slice(values.length), mayBeShort };
        values = [...values, ...readSync(rest, source, slices)];
      }
      if (values.length === keys.length) return values;
      return [...values, ...(await source.rows(keys.slice(values.length)))];
    }
    case "scan":
      return source.scan(need.scan);
    case "pause":
      return slices.next().then(() => undefined);
    case "commit":
      assert(source.commit !== undefined, "only applied entries write");
      await source.commit(need.appliedIndex);
      return undefined;
    default:
      return assertNever(need, "row need");
  }
}
