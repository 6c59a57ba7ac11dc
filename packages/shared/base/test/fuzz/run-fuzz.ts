import { type Random, SeededRandom } from "@holdfast/base";
import type { FuzzTarget } from "./fuzz-target.ts";

export interface FuzzRun {
  readonly seed: number;
  /** The number of inputs, unless the time limit ends the run earlier. */
  readonly inputCount: number;
  /** The run ends when `now` returns this time. */
  readonly until?: number;
  /** A monotonic clock, ms, to detect slow inputs. */
  now(): number;
  /** The highest memory use of the process so far, to detect inputs that need too much memory. */
  peakBytes(): number;
}

/** Maximum duration for one input, in ms. Decoders take microseconds, but machines may be busy. */
const INPUT_MS_MAX = 5_000;
/**
 * Maximum growth of the peak memory for one input. Inputs have a few hundred bytes, but the heap
 * grows in steps.
 */
const MEMORY_GROWTH_MAX = 100 * 1024 * 1024;
/** The number of inputs between two pauses in which other promise callbacks can run. */
const INPUTS_PER_AWAIT = 1_000;

/** The check of an input failed, took too long or needed too much memory. */
export class FuzzFailure extends Error {
  readonly input: Uint8Array;

  constructor(found: {
    readonly target: string;
    readonly seed: number;
    readonly inputNumber: number;
    readonly input: Uint8Array;
    readonly cause: unknown;
  }) {
    const { target, seed, inputNumber, input, cause } = found;
    super(
      `fuzz target ${target}, seed ${seed}, input ${inputNumber}: ${String(cause)}\n` +
        `${input.length} bytes: ${input.toHex()}`,
      { cause },
    );
    this.input = input;
  }
}

/**
 * Tries inputs until one fails.
 *
 * @returns the number of inputs.
 * @throws FuzzFailure for the first failure.
 */
export async function runFuzz(target: FuzzTarget, options: FuzzRun): Promise<number> {
  const { seed, inputCount, until = Number.POSITIVE_INFINITY, now, peakBytes } = options;
  let inputNumber = 0;
  for (; inputNumber < inputCount && now() < until; inputNumber++) {
    const input = target.make(randomOf(seed, inputNumber));
    const began = now();
    const before = peakBytes();
    try {
      // Most targets are synchronous, and awaiting them would take longer than the check.
      const checking = target.check(input);
      if (checking !== undefined) await checking;
      const took = now() - began;
      if (took > INPUT_MS_MAX) throw new Error(`the check took ${Math.round(took)} ms`);
      const bytes = peakBytes() - before;
      if (bytes > MEMORY_GROWTH_MAX) throw new Error(`the check needed ${bytes} bytes of memory`);
    } catch (cause) {
      throw new FuzzFailure({ target: target.name, seed, inputNumber, input, cause });
    }
    if (inputNumber % INPUTS_PER_AWAIT === 0) await undefined;
  }
  return inputNumber;
}

/** Each input has its own random sequence, so that it can be generated again by itself. */
function randomOf(seed: number, inputNumber: number): Random {
  return new SeededRandom((seed % 0x20_0000) * 0x1_0000_0000 + inputNumber);
}
