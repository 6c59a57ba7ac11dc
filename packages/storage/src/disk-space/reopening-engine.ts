import {
  assert,
  type ByteString,
  type Clock,
  type Logger,
  type Millis,
  type Row,
  type RowOrSize,
  type RowScan,
} from "@holdfast/base";
import type {
  Checkpoint,
  CompactionResult,
  Engine,
  EngineCursor,
  EngineSnapshot,
  RowChange,
} from "../engine.ts";
import { DiskFullError, ViewExpiredError } from "../storage-errors.ts";

const NOTHING_HELD: CompactionResult = { heldUntil: undefined };

export interface ReopeningEngineDeps {
  /** Opens the engine; called again for each reopening. */
  open(): Promise<Engine>;
  /** The engine's path, for messages. */
  readonly path: string;
  readonly reservedSpace: { release(): Promise<boolean> };
  freeBytes(): Promise<number | undefined>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly limits?: Partial<ReopeningLimits>;
}

export interface ReopeningLimits {
  /**
   * With less free space the engine is not closed for reopening, because an open engine is still
   * readable.
   *
   * @default 56 MiB
   */
  readonly openBytes: number;
  /**
   * The backoff before each attempt after the second, in ms.
   *
   * @default 1000
   */
  readonly retryMs: Millis;
  /**
   * Maximum number of attempts for one batch.
   *
   * @default 600
   */
  readonly attemptsMax: number;
}

export const REOPENING_LIMITS: ReopeningLimits = Object.freeze({
  openBytes: 56 * 1024 * 1024,
  retryMs: 1_000,
  attemptsMax: 600,
});

/**
 * An engine that survives a full disk. After a batch that failed for lack of space LevelDB writes
 * nothing reliably until it is reopened, and opening needs space too. This engine deletes the
 * reserved space, reopens LevelDB, and writes the batch again (decision 16).
 *
 * States: open → waiting for space, still readable → reopening, when reads wait → open. The number
 * of attempts is limited.
 */
export class ReopeningEngine implements Engine {
  readonly #deps: ReopeningEngineDeps;
  readonly #limits: ReopeningLimits;
  readonly #snapshots = new Set<ReopeningSnapshot>();
  #inner: Engine;
  #reopening: PromiseWithResolvers<void> | undefined;
  /** The failure of the last batch. No other batch is written until the engine is reopened. */
  #diskFullReason: DiskFullError | undefined;
  #separatedPrefix: ByteString | undefined;
  #isStopping = false;
  #stopPause: () => void = () => undefined;

  private constructor(deps: ReopeningEngineDeps, inner: Engine) {
    this.#deps = deps;
    this.#limits = { ...REOPENING_LIMITS, ...deps.limits };
    this.#inner = inner;
  }

  /** Opens the engine; deletes the reserved space if the disk is full. */
  static async open(deps: ReopeningEngineDeps): Promise<ReopeningEngine> {
    try {
      return new ReopeningEngine(deps, await deps.open());
    } catch (error) {
      if (!(error instanceof DiskFullError) || !(await deps.reservedSpace.release())) throw error;
      deps.logger.warn(
        { path: deps.path },
        "released the reserved space to open the applied state",
      );
      return new ReopeningEngine(deps, await deps.open());
    }
  }

  get isReopening(): boolean {
    return this.#reopening !== undefined;
  }

  get longKeyBytes(): number | undefined {
    return this.#inner.longKeyBytes;
  }

  get pinnedBytes(): number | undefined {
    return this.#inner.pinnedBytes;
  }

  get waitedMs(): number | undefined {
    return this.#inner.waitedMs;
  }

  separateValues(prefix: ByteString): void {
    this.#separatedPrefix = prefix;
    this.#inner.separateValues?.(prefix);
  }

  getSync(key: ByteString): Uint8Array | undefined {
    assert(this.#reopening === undefined, "no synchronous read while the engine is reopening");
    return this.#inner.getSync(key);
  }

  getMany(keys: readonly ByteString[]): Promise<readonly (Uint8Array | undefined)[]> {
    return this.#whenOpen(() => this.#inner.getMany(keys));
  }

  scan(scan: RowScan): Promise<readonly Row[]> {
    return this.#whenOpen(() => this.#inner.scan(scan));
  }

  compact(onStart?: () => void): Promise<CompactionResult> {
    return this.#whenOpen(async () => (await this.#inner.compact?.(onStart)) ?? NOTHING_HELD);
  }

  verify(pace: (bytes: number) => Promise<void>): Promise<void> {
    return this.#whenOpen(async () => this.#inner.verify?.(pace));
  }

  /** Reads of the checkpoint fail once the engine is reopened. */
  checkpoint(): Promise<Checkpoint | undefined> {
    return this.#whenOpen(async () => this.#inner.checkpoint?.());
  }

  approximateBytes(): Promise<number> {
    return this.#whenOpen(() => this.#inner.approximateBytes());
  }

  uncompressedBytes(): Promise<number> {
    return this.#whenOpen(
      () => this.#inner.uncompressedBytes?.() ?? this.#inner.approximateBytes(),
    );
  }

  /** During a reopening, the snapshot is taken afterwards: nothing is written until then. */
  snapshot(): EngineSnapshot {
    const snapshot: ReopeningSnapshot = new ReopeningSnapshot(this.#reopening?.promise, () =>
      this.#snapshots.delete(snapshot),
    );
    this.#snapshots.add(snapshot);
    if (this.#reopening === undefined) snapshot.take(this.#inner);
    return snapshot;
  }

  /** @throws {DiskFullError} after the last attempt, or after {@link stopWaiting}. */
  async writeDurably(changes: Iterable<RowChange>): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      const diskFullReason = await this.#attempt(changes);
      if (diskFullReason === undefined) {
        if (attempt > 1)
          this.#deps.logger.info(
            { code: "applied-state-writable-again", attempt },
            "the applied state is writable again",
          );
        return;
      }
      if (attempt >= this.#limits.attemptsMax || this.#isStopping)
        throw await this.#giveUp(attempt);
      const released = await this.#deps.reservedSpace.release();
      if (attempt > 1) await this.#pause();
      else this.#logRetry(diskFullReason, released);
    }
  }

  stopWaiting(): void {
    this.#isStopping = true;
    this.#stopPause();
  }

  async close(): Promise<void> {
    this.stopWaiting();
    this.#reopening?.reject(new Error("the state was closed"));
    await this.#inner.close();
  }

  /** Returns the reason if the disk is full; `undefined` if the batch is durable. */
  async #attempt(changes: Iterable<RowChange>): Promise<DiskFullError | undefined> {
    try {
      if (this.#diskFullReason !== undefined) {
        if (!(await this.#canReopen())) return this.#diskFullReason;
        await this.#reopen();
      }
      await this.#inner.writeDurably(changes);
      return undefined;
    } catch (error) {
      if (!(error instanceof DiskFullError)) {
        this.#reopening?.reject(error);
        throw error;
      }
      this.#diskFullReason = error;
      return error;
    }
  }

  /** An open engine is readable, so it is closed only when it can be opened again. */
  async #canReopen(): Promise<boolean> {
    const free = await this.#deps.freeBytes();
    return free === undefined || free >= this.#limits.openBytes;
  }

  /** If opening fails for lack of disk space, reads wait until the next attempt. */
  async #reopen(): Promise<void> {
    this.#reopening ??= startReopening();
    for (const snapshot of this.#snapshots) snapshot.invalidate();
    await this.#inner.close();
    this.#inner = await this.#deps.open();
    if (this.#separatedPrefix !== undefined) this.#inner.separateValues?.(this.#separatedPrefix);
    this.#diskFullReason = undefined;
    for (const snapshot of this.#snapshots) snapshot.take(this.#inner);
    this.#reopening.resolve();
    this.#reopening = undefined;
  }

  /**
   * Starts the read synchronously if possible, so that it sees the state at the time of the call.
   */
  #whenOpen<Result>(read: () => Promise<Result>): Promise<Result> {
    return this.#reopening === undefined ? read() : this.#reopening.promise.then(read);
  }

  #logRetry(diskFullReason: DiskFullError, released: boolean): void {
    const { logger, path } = this.#deps;
    const reservedSpace = released ? "released" : "none";
    logger.warn(
      { path, why: diskFullReason.message, reservedSpace },
      "no disk space for the applied state; retrying",
    );
  }

  #pause(): Promise<void> {
    if (this.#isStopping) return Promise.resolve();
    return new Promise((resume) => {
      const cancel = this.#deps.clock.timer(this.#limits.retryMs, resume);
      this.#stopPause = () => {
        cancel();
        resume();
      };
    });
  }

  async #giveUp(attempts: number): Promise<DiskFullError> {
    const { path, freeBytes } = this.#deps;
    const free = await freeBytes();
    const freeText = free === undefined ? "" : `${free} bytes free, `;
    const failure = new DiskFullError(`${path} (${freeText}${attempts} attempts)`, {
      cause: this.#diskFullReason,
      next: "then restart the node",
    });
    this.#reopening?.reject(failure);
    return failure;
  }
}

/** Resolves when the engine is open again; rejects if it cannot be opened. */
function startReopening(): PromiseWithResolvers<void> {
  const reopening = Promise.withResolvers<void>();
  // Without a waiting read, the rejection would be unhandled.
  reopening.promise.catch(() => undefined);
  return reopening;
}

/**
 * A snapshot of an engine that may be reopened. During a reopening, a new snapshot is taken once
 * the engine is open, and reads of older snapshots fail with {@link ViewExpiredError}.
 */
export class ReopeningSnapshot implements EngineSnapshot {
  readonly #reopened: Promise<void> | undefined;
  readonly #closed: () => void;
  #inner: EngineSnapshot | undefined;
  #isInvalid = false;
  #isClosed = false;

  /** `reopened` resolves after {@link take}; `undefined` if `take` follows immediately. */
  constructor(reopened: Promise<void> | undefined, closed: () => void) {
    this.#reopened = reopened;
    this.#closed = closed;
  }

  get isInvalid(): boolean {
    return this.#isInvalid;
  }

  get readsNeedThreadPool(): boolean {
    return this.#inner?.readsNeedThreadPool === true;
  }

  take(engine: Engine): void {
    if (!this.#isInvalid) this.#inner ??= engine.snapshot();
  }

  /** Call this when the engine is about to be closed. */
  invalidate(): void {
    if (this.#inner !== undefined) this.#isInvalid = true;
  }

  getSync(key: ByteString): Uint8Array | undefined {
    return this.#taken().getSync(key);
  }

  getMany(keys: readonly ByteString[]): Promise<readonly (Uint8Array | undefined)[]> {
    return this.#read((inner) => inner.getMany(keys));
  }

  getManyOrSizes(keys: readonly ByteString[]): Promise<readonly RowOrSize[]> {
    return this.#read((inner) => inner.getManyOrSizes?.(keys) ?? inner.getMany(keys));
  }

  scan(scan: RowScan): Promise<readonly Row[]> {
    return this.#read((inner) => inner.scan(scan));
  }

  cursor(stepBytes: number): EngineCursor {
    // Create the cursor now, because reads become slower once the engine pins the snapshot
    // (decision 50).
    let cursor = this.#isInvalid ? undefined : this.#inner?.cursor(stepBytes);
    return {
      next: () =>
        this.#read((inner) => {
          cursor ??= inner.cursor(stepBytes);
          return cursor.next();
        }),
      close: async () => {
        if (!this.#isInvalid) await cursor?.close();
      },
    };
  }

  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#closed();
    // An invalid snapshot was closed with its engine.
    if (!this.#isInvalid) await this.#inner?.close();
  }

  async #read<Result>(read: (inner: EngineSnapshot) => Promise<Result>): Promise<Result> {
    await this.#reopened;
    try {
      return await read(this.#taken());
    } catch (error) {
      // Reads from the closed engine fail with various errors, which do not name this cause.
      throw this.#isInvalid ? reopenedError() : error;
    }
  }

  #taken(): EngineSnapshot {
    if (this.#isInvalid) throw reopenedError();
    assert(this.#inner !== undefined, "a snapshot is read after it was taken");
    return this.#inner;
  }
}

function reopenedError(): ViewExpiredError {
  return new ViewExpiredError("the store was reopened after the disk was full");
}
