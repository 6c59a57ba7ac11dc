import { type ByteString, codeOf, isFullScan, needScan, pause, type Steps } from "@holdfast/base";
import { type RowObserver, type SummedRows, sumOfRow } from "../queues/summed-rows.ts";
import type { StatePoint } from "../read/state-point.ts";
import type { RowLayout } from "../rows/row-layout.ts";

const PAGE = { limit: 1000, bytesMax: 512 * 1024 } as const;
/** A page is read again after this many expired views in a row, at most. */
const EXPIRIES_MAX = 3;

type Drift = number | undefined;

/**
 * Returns by how much the rows of queues differ from their checksum; 0 if they are intact (decision
 * 91). Each page is a read of its own, so that no view has to last, and jobs may change meanwhile.
 *
 * @param read must call its argument in the iteration whose state the steps see
 */
export async function queueDrift(
  layout: RowLayout,
  read: (compute: (point: StatePoint) => Steps<Drift>) => Drift | Promise<Drift>,
): Promise<number> {
  const scan = new RunningSum(layout);
  try {
    for (let expiries = 0; ;) {
      try {
        const drift = await read((point) => scan.nextPage(point.queueRows));
        if (drift !== undefined) return drift;
        expiries = 0;
      } catch (error) {
        if (codeOf(error) !== "VIEW_EXPIRED" || ++expiries > EXPIRIES_MAX) throw error;
      }
    }
  } finally {
    scan.stop();
  }
}

interface Change {
  readonly key: ByteString;
  readonly by: number;
}

/** The sum of the published rows before a cursor. It follows their changes. */
class RunningSum implements RowObserver {
  readonly #layout: RowLayout;
  #rows: SummedRows | undefined;
  #cursor: ByteString = "";
  #sum = 0;
  #unpublished: Change[] = [];
  /** The changes behind the cursor that the view of the running page does not have. */
  #unseen: Change[] = [];

  constructor(layout: RowLayout) {
    this.#layout = layout;
  }

  changed(key: ByteString, by: number): void {
    this.#unpublished.push({ key, by });
  }

  published(): void {
    this.#add(this.#unpublished.splice(0));
  }

  stop(): void {
    this.#rows?.observers.delete(this);
    this.#rows = undefined;
  }

  /** Returns the drift after the last page. */
  *nextPage(rows: SummedRows): Steps<Drift> {
    if (rows !== this.#rows && !this.#start(rows)) return void (yield* pause());
    const { jobEnd, payloadPrefix, payloadEnd } = this.#layout;
    const isInJobs = this.#cursor < jobEnd;
    const scan = { from: this.#cursor, to: isInJobs ? jobEnd : payloadEnd, ...PAGE };
    this.#unseen = [];
    const page = yield* needScan(scan);
    if (isFullScan(scan, page)) this.#cursor = `${page.at(-1)?.key}\0`;
    else this.#cursor = isInJobs ? payloadPrefix : payloadEnd;
    for (const { key, value } of page) this.#sum = (this.#sum + sumOfRow(key, value)) >>> 0;
    this.#add(this.#unseen.splice(0));
    return this.#cursor === payloadEnd ? (this.#sum - rows.publishedChecksum) >>> 0 : undefined;
  }

  /** Begins again, as after a snapshot. Fails inside an entry, whose changes so far are unknown. */
  #start(rows: SummedRows): boolean {
    this.stop();
    if (rows.checksum !== rows.publishedChecksum) return false;
    [this.#rows, this.#cursor, this.#sum] = [rows, this.#layout.queuePrefix, 0];
    this.#unpublished = [];
    rows.observers.add(this);
    return true;
  }

  #add(changes: readonly Change[]): void {
    for (const change of changes) {
      if (change.key < this.#cursor) this.#sum = (this.#sum + change.by) >>> 0;
      else this.#unseen.push(change);
    }
  }
}
