import { type ByteString, type Millis, scannedBytes } from "@holdfast/base";
import type { Engine, EngineReads } from "../engine.ts";
import type { ValueCollector } from "./value-collector.ts";
import type { ValueDeps } from "./value-options.ts";
import { RECORD_KEY_BYTES_MAX } from "./value-record.ts";
import type { ValueWriter } from "./value-writer.ts";

/** One step blocks the event loop for about a millisecond. */
const STEP = { rows: 128, bytes: 256 * 1024 } as const;
/**
 * After this many bytes of values the scrub returns to the tables, unless the tables are larger.
 */
const ROUND_BYTES = 256 * 1024 * 1024;
/** How often a long round looks for deleted files, in ms. */
const LIST_FILES_MS: Millis = 10_000;
/** The pause between two passes over the values, in ms. Reads verify values meanwhile. */
const PASS_PAUSE_MS: Millis = 600_000;

type Pace = (bytes: number) => Promise<void>;

/**
 * Verifies all live values by reading them through their pointers (decision 84). It pins nothing
 * between steps. It goes from the newest row to the oldest, so a pass ends at any write rate.
 */
export class ValueScrub {
  readonly #reads: Pick<EngineReads, "scan">;
  readonly #writer: Pick<ValueWriter, "list">;
  readonly #collector: ValueCollector;
  readonly #deps: ValueDeps;
  /** The current pass resumes below this key. */
  #cursor: ByteString | undefined;
  #nextPassAt: Millis = Number.NEGATIVE_INFINITY;

  constructor(
    reads: Pick<EngineReads, "scan">,
    writer: Pick<ValueWriter, "list">,
    collector: ValueCollector,
    deps: ValueDeps,
  ) {
    this.#reads = reads;
    this.#writer = writer;
    this.#collector = collector;
    this.#deps = deps;
  }

  /**
   * Verifies all tables of `rows`, then the next values.
   *
   * @throws {StateCorruptError}
   */
  async runRound(rows: Pick<Engine, "verify">, pace: Pace): Promise<void> {
    const { clock } = this.#deps;
    let listedAt = clock.now();
    let readBytes = 0;
    const afterStep: Pace = async (bytes) => {
      readBytes += bytes;
      await pace(bytes);
      if (clock.now() - listedAt < LIST_FILES_MS) return;
      listedAt = clock.now();
      await this.#collector.recoverDeletedFiles();
    };
    await this.#collector.recoverDeletedFiles();
    await rows.verify?.(afterStep);
    if (clock.now() < this.#nextPassAt) return;
    const endBytes = readBytes + Math.max(readBytes, ROUND_BYTES);
    while (readBytes < endBytes && (await this.#step(afterStep)));
  }

  /** Returns whether the pass has more steps. */
  async #step(pace: Pace): Promise<boolean> {
    const { list } = this.#writer;
    if (list === undefined || list.files.size === 0) return false;
    const { stepBytes, valueBytesMin } = this.#deps.limits;
    const rows = await this.#reads.scan({
      from: list.prefix,
      to: this.#cursor ?? list.prefix + "\xff".repeat(RECORD_KEY_BYTES_MAX),
      reverse: true,
      limit: STEP.rows,
      bytesMax: Math.min(STEP.bytes, stepBytes),
    });
    this.#cursor = rows.at(-1)?.key;
    if (rows.length === 0) {
      this.#nextPassAt = this.#deps.clock.now() + PASS_PAUSE_MS;
      return false;
    }
    // Small rows cost more CPU time than their size suggests.
    await pace(Math.max(scannedBytes(rows), rows.length * valueBytesMin));
    return true;
  }
}
