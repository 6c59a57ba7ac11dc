import { needRows, pause, type RowWriter, type Steps } from "@holdfast/base";
import {
  DEADLINE_IDS_END,
  deadlineId,
  deadlineOf,
  FIRST_DEADLINE_ID,
  isDeadlineId,
} from "@holdfast/protocol/commands";
import { type Attachment, attachmentsPage } from "../rows/lease-row.ts";
import type { RowLayout } from "../rows/row-layout.ts";
import { decodeTtlClock, encodeTtlClock, type TtlTime } from "../rows/ttl-clock-row.ts";

type Granted = (id: bigint) => boolean;

/**
 * The keys with a TTL, in the order of their deadlines (decision 60). Their lease id is their
 * deadline, so their `attachment` rows are the index. Nothing is in memory for a key or a deadline.
 */
export class DeadlineIndex {
  readonly #rows: RowWriter;
  readonly #layout: RowLayout;
  readonly #isGranted: Granted;
  #clock: TtlTime | undefined;
  /**
   * No key is before this position; `undefined` if there are no keys. It is not replicated, and
   * saves a scan through the rows that were deleted.
   */
  #first: Attachment | undefined;

  /** @param isGranted Earlier versions and etcd let clients grant leases with ids of deadlines. */
  constructor(rows: RowWriter, layout: RowLayout, isGranted: Granted) {
    this.#rows = rows;
    this.#layout = layout;
    this.#isGranted = isGranted;
  }

  /**
   * The time of the last expiry, and the lowest offset of that expiry and the later puts. It is
   * `undefined` before the first such operation of feature level 6, and leases then follow the
   * rules of the earlier levels.
   */
  get clock(): TtlTime | undefined {
    return this.#clock;
  }

  /** No key has an earlier deadline than this, in ms; infinite if there are no keys. */
  get nextMs(): number {
    return this.#first === undefined ? Number.POSITIVE_INFINITY : deadlineOf(this.#first.id);
  }

  *load(): Steps<void> {
    const [row] = yield* needRows([this.#layout.ttlClockKey]);
    if (row === undefined) return;
    this.#clock = decodeTtlClock(row);
    this.#first = { id: FIRST_DEADLINE_ID, key: "" };
    yield* this.takeWhile(() => false);
  }

  /** Whether an id stands for a deadline, and not for a lease that a client has granted. */
  isDeadline(id: bigint): boolean {
    return this.#clock !== undefined && isDeadlineId(id) && !this.#isGranted(id);
  }

  /** Whether an id stands for a deadline that the replicated clock has not reached. */
  isPending(id: bigint): boolean {
    return this.isDeadline(id) && deadlineOf(id) > (this.#clock?.timeMs ?? 0);
  }

  /** Returns the lease id for a key that was written at this time. */
  idFor(ttlSeconds: number, { timeMs, offsetMs }: TtlTime): bigint {
    const reachedMs = this.#clock?.timeMs ?? 0;
    // A put may have an outdated offset. A higher one would make the next leader jump ahead.
    if (this.#clock === undefined || offsetMs < this.#clock.offsetMs)
      this.#setClock({ timeMs: reachedMs, offsetMs });
    let id = deadlineId(Math.max(timeMs, reachedMs) + ttlSeconds * 1000);
    while (this.#isGranted(id)) id++;
    return id;
  }

  /** Call this when a key gets this lease. */
  attached(id: bigint): void {
    if ((this.#first === undefined || id <= this.#first.id) && this.isDeadline(id))
      this.#first = { id, key: "" };
  }

  /** Moves the replicated clock forward, and returns its time. */
  advance({ timeMs, offsetMs }: TtlTime): number {
    const later = Math.max(this.#clock?.timeMs ?? 0, timeMs);
    this.#setClock({ timeMs: later, offsetMs });
    return later;
  }

  /** Returns the first keys, up to one that `accepts` rejects. The caller must delete them. */
  *takeWhile(accepts: (next: Attachment) => boolean): Steps<readonly Attachment[]> {
    const taken: Attachment[] = [];
    while (this.#first !== undefined) {
      const page: readonly Attachment[] = yield* attachmentsPage(
        this.#layout,
        this.#first,
        DEADLINE_IDS_END,
      );
      for (const next of page) {
        if (this.#isGranted(next.id)) continue;
        this.#first = next;
        if (!accepts(next)) return taken;
        taken.push(next);
      }
      const last = page.at(-1);
      this.#first = last && { id: last.id, key: `${last.key}\0` };
      yield* pause();
    }
    return taken;
  }

  #setClock(clock: TtlTime): void {
    this.#clock = clock;
    this.#rows.put(this.#layout.ttlClockKey, encodeTtlClock(clock));
  }
}
