import {
  assert,
  type ByteString,
  type Cancel,
  type Clock,
  type Logger,
  type Millis,
  messageOf,
  type Row,
  type RowOrSize,
  type RowScan,
} from "@holdfast/base";
import type { Engine, EngineSnapshot } from "../engine.ts";
import { OpenSequences } from "../open-sequences.ts";
import { TooManyViewsError, ViewExpiredError } from "../storage-errors.ts";
import {
  findInMemory,
  type Generation,
  type Layers,
  readRows,
  readRowsOrSizes,
  rowKeyOf,
} from "./generation.ts";
import { layeredScan } from "./layered-scan.ts";
import type { StateLimits } from "./state-store-options.ts";

/**
 * The published state at one moment. Later writes and flushes do not change it (decision 26).
 *
 * Close a view soon: it holds memory and disk space. A view that is open for too long expires, and
 * its reads then throw {@link ViewExpiredError}.
 */
export interface View {
  /** Whether the view is too old for {@link get}. */
  readonly readsNeedThreadPool: boolean;
  /** Reads synchronously. Check {@link readsNeedThreadPool} first. */
  get(key: ByteString): Uint8Array | undefined;
  rows(keys: readonly ByteString[]): Promise<readonly (Uint8Array | undefined)[]>;
  /** Like {@link rows}, but reads no value file. */
  rowsOrSizes(keys: readonly ByteString[]): Promise<readonly RowOrSize[]>;
  scan(scan: RowScan): Promise<readonly Row[]>;
  /** Idempotent. */
  close(): void;
}

export interface StoreViewOptions {
  readonly layers: Layers;
  readonly openedAt: Millis;
  /** Called once, when the view is closed or expires. */
  readonly release: (view: StoreView) => void;
}

export class StoreView implements View {
  readonly layers: Layers;
  readonly openedAt: Millis;
  readonly #release: (view: StoreView) => void;
  #open = true;
  #expired: string | undefined;

  constructor(options: StoreViewOptions) {
    this.layers = options.layers;
    this.openedAt = options.openedAt;
    this.#release = options.release;
  }

  get readsNeedThreadPool(): boolean {
    return this.layers.engine.readsNeedThreadPool === true;
  }

  get(key: ByteString): Uint8Array | undefined {
    this.#check();
    const { generations, engine, sequence } = this.layers;
    const value = findInMemory(generations, rowKeyOf(key), sequence);
    return value === undefined ? engine.getSync(key) : (value ?? undefined);
  }

  async rows(keys: readonly ByteString[]): Promise<readonly (Uint8Array | undefined)[]> {
    this.#check();
    return this.#unlessExpired(readRows(this.layers, keys));
  }

  async rowsOrSizes(keys: readonly ByteString[]): Promise<readonly RowOrSize[]> {
    this.#check();
    return this.#unlessExpired(readRowsOrSizes(this.layers, keys));
  }

  async scan(scan: RowScan): Promise<readonly Row[]> {
    this.#check();
    return this.#unlessExpired(layeredScan(this.layers, scan, () => this.#check()));
  }

  close(): void {
    if (!this.#open) return;
    this.#open = false;
    this.#release(this);
  }

  /** Closes the view. Later reads fail with the reason. */
  expire(why: string): void {
    if (!this.#open) return;
    this.#expired = why;
    this.close();
  }

  /**
   * If a read fails after the view has expired, throws that reason instead of the engine's error
   * about the closed snapshot.
   */
  async #unlessExpired<Result>(read: Promise<Result>): Promise<Result> {
    try {
      return await read;
    } catch (error) {
      if (this.#expired !== undefined) throw new ViewExpiredError(this.#expired);
      throw error;
    }
  }

  #check(): void {
    if (this.#expired !== undefined) throw new ViewExpiredError(this.#expired);
    assert(this.#open, "only an open view can be read");
  }
}

export interface OpenViewsOptions {
  readonly engine: Engine;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly limits: StateLimits;
  /** Called when a view has closed, or a generation was released. */
  readonly released: () => void;
}

/**
 * The open views and what is kept for them: engine snapshots, and generations that were flushed
 * after these snapshots. Limits the number and the age of the views.
 */
export class OpenViews {
  readonly openSequences: OpenSequences = new OpenSequences();
  readonly #options: OpenViewsOptions;
  readonly #snapshots: EngineSnapshots;
  /** In the order of opening. */
  readonly #views = new Map<StoreView, SharedSnapshot>();
  readonly #kept = new Set<Generation>();
  #timer: Cancel | undefined;

  constructor(options: OpenViewsOptions) {
    this.#options = options;
    this.#snapshots = new EngineSnapshots(options);
  }

  get size(): number {
    return this.#views.size;
  }

  /** The memory of generations that are kept only for views. */
  keptBytes(): number {
    let bytes = 0;
    for (const { rows } of this.#kept) bytes += rows.bytes;
    return bytes;
  }

  /** @throws {TooManyViewsError} if `viewsMax` are open. */
  open(generations: readonly Generation[], sequence: number): View {
    const { viewsMax, viewMillisMax } = this.#options.limits;
    if (this.#views.size >= viewsMax) throw new TooManyViewsError(viewsMax);
    const shared = this.#snapshots.acquire();
    const view = new StoreView({
      layers: { generations, engine: shared.snapshot, sequence },
      openedAt: this.#options.clock.now(),
      release: (closed) => this.#released(closed),
    });
    pin(generations);
    this.openSequences.open(sequence);
    this.#views.set(view, shared);
    if (this.#timer === undefined) this.#armExpiry(viewMillisMax);
    return view;
  }

  /**
   * Reads from a shared snapshot without opening a view. Retries the read if the engine was
   * reopened meanwhile.
   */
  async read<Result>(
    layers: Omit<Layers, "engine">,
    read: (layers: Layers) => Promise<Result>,
  ): Promise<Result> {
    pin(layers.generations);
    try {
      for (;;) {
        const shared = this.#snapshots.acquire();
        try {
          return await read({ ...layers, engine: shared.snapshot });
        } catch (error) {
          if (shared.snapshot.isInvalid !== true) throw error;
        } finally {
          this.#snapshots.release(shared);
        }
      }
    } finally {
      if (this.#unpin(layers.generations)) this.#options.released();
    }
  }

  /** Call this when the generation is in the engine, so later views read it there. */
  becameDurable(generation: Generation): void {
    this.#snapshots.renew();
    if (generation.pins > 0) this.#kept.add(generation);
    else generation.rows.release();
  }

  /** Closes the oldest views while `isNeeded` returns true and views still hold memory. */
  expireOldest(isNeeded: () => boolean): void {
    for (const view of [...this.#views.keys()]) {
      if (this.#kept.size === 0 || !isNeeded()) return;
      view.expire("its memory was needed for writes");
    }
  }

  closeAll(): void {
    this.#timer?.();
    this.#timer = undefined;
    for (const view of [...this.#views.keys()]) view.expire("the store was closed");
  }

  #released(view: StoreView): void {
    const shared = this.#views.get(view);
    if (shared === undefined) return;
    this.#views.delete(view);
    this.openSequences.close(view.layers.sequence);
    this.#unpin(view.layers.generations);
    this.#snapshots.release(shared);
    this.#options.released();
  }

  /** Returns whether a generation was released. */
  #unpin(generations: readonly Generation[]): boolean {
    let isReleased = false;
    for (const generation of generations) {
      generation.pins--;
      if (generation.pins > 0 || !this.#kept.delete(generation)) continue;
      generation.rows.release();
      isReleased = true;
    }
    return isReleased;
  }

  #armExpiry(delayMs: number): void {
    this.#timer = this.#options.clock.timer(delayMs, () => this.#expire());
  }

  #expire(): void {
    this.#timer = undefined;
    const { viewMillisMax } = this.#options.limits;
    const now = this.#options.clock.now();
    for (const view of [...this.#views.keys()]) {
      const left = view.openedAt + viewMillisMax - now;
      if (left > 0) {
        this.#armExpiry(left);
        return;
      }
      view.expire(`it was open for longer than ${viewMillisMax} ms`);
    }
  }
}

function pin(generations: readonly Generation[]): void {
  for (const generation of generations) generation.pins++;
}

/** A snapshot of the engine that several views share. */
export interface SharedSnapshot {
  readonly snapshot: EngineSnapshot;
  readonly takenAt: Millis;
  users: number;
}

/**
 * Later views get a new snapshot after this time, in ms. Otherwise overlapping views of a state
 * without writes would keep its deleted rows on disk forever.
 */
const SHARED_MS: Millis = 1_000;

/**
 * Shares one snapshot of the engine among all views that open between two flushes: they capture the
 * same generations, so the same snapshot fits all of them.
 */
export class EngineSnapshots {
  readonly #engine: Engine;
  readonly #logger: Logger;
  readonly #clock: Clock;
  #current: SharedSnapshot | undefined;

  constructor({ engine, logger, clock }: Pick<OpenViewsOptions, "engine" | "logger" | "clock">) {
    this.#clock = clock;
    this.#engine = engine;
    this.#logger = logger;
  }

  acquire(): SharedSnapshot {
    const now = this.#clock.now();
    const isOld = now - (this.#current?.takenAt ?? now) > SHARED_MS;
    if (isOld || this.#current?.snapshot.isInvalid === true) this.#current = undefined;
    this.#current ??= { snapshot: this.#engine.snapshot(), takenAt: now, users: 0 };
    this.#current.users++;
    return this.#current;
  }

  release(shared: SharedSnapshot): void {
    shared.users--;
    if (shared.users > 0) return;
    if (this.#current === shared) this.#current = undefined;
    shared.snapshot.close().catch((failure: unknown) => {
      this.#logger.warn({ cause: messageOf(failure) }, "failed to close a state snapshot");
    });
  }

  /** Call this when a flush has completed: later views need a newer snapshot. */
  renew(): void {
    this.#current = undefined;
  }
}
