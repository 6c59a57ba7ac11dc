import { compareBytes, type Random, randomBytes, SeededRandom } from "@holdfast/base";
import { mutateBytes } from "./mutate-bytes.ts";
import { ValueShape } from "./value-shape.ts";

/** A property that must hold for any input of a function. */
export interface FuzzTarget {
  readonly name: string;
  /** The number of inputs in the test suite. */
  readonly inputCount: number;
  /**
   * Starts what the checks need, such as a process. The caller disposes of it after the last input.
   */
  open?(): Promise<AsyncDisposable>;
  /** Generates an input. */
  make(random: Random): Uint8Array;
  /** Throws or rejects if the property does not hold. */
  check(input: Uint8Array): void | Promise<void>;
}

/** An error with which a decoder rejects invalid input. */
type Rejection = abstract new (...given: never[]) => Error;

export interface BytesTarget<Value> {
  readonly name: string;
  readonly inputCount: number;
  /** Valid inputs, which the decoder must accept. Other inputs are derived from them. */
  readonly examples: readonly Uint8Array[];
  /** Valid values with types that the examples do not have. */
  readonly others?: readonly Value[];
  /** Generates special inputs. Default: examples with some changed bytes. */
  readonly make?: (random: Random) => Uint8Array;
  read(bytes: Uint8Array): Value;
  /**
   * Encodes a decoded value. Decoding the result and encoding it again must give the same bytes.
   */
  write?(value: Value): Uint8Array;
  readonly rejections: readonly Rejection[];
}

/** Tests a decoder: it must decode any bytes or reject them with the expected error. */
export function bytesTarget<Value>(target: BytesTarget<Value>): FuzzTarget {
  const { name, inputCount, examples, read, rejections } = target;
  const readOrReject = (bytes: Uint8Array): { readonly value: Value } | undefined => {
    try {
      return { value: read(bytes) };
    } catch (error) {
      if (rejections.some((rejection) => error instanceof rejection)) return undefined;
      throw error;
    }
  };
  const check = (input: Uint8Array): void => {
    const found = readOrReject(input);
    if (found === undefined) return;
    shape.check(found.value);
    if (target.write === undefined) return;
    const once = target.write(found.value);
    const twice = target.write(read(once));
    if (compareBytes(once, twice) !== 0) throw new Error("the encoding changes in a round trip");
  };
  const shape = new ValueShape([...examples.map(read), ...(target.others ?? [])]);
  const make = target.make ?? ((random: Random): Uint8Array => mutateBytes(random, examples));
  return { name, inputCount, make, check };
}

const SEED_BYTES = 6;

/** Tests a scenario that is generated from a seed; the input is the seed. */
export function scenarioTarget(target: {
  readonly name: string;
  readonly inputCount: number;
  runScenario(random: Random): void | Promise<void>;
}): FuzzTarget {
  const { name, inputCount, runScenario } = target;
  return {
    name,
    inputCount,
    make: (random) => randomBytes(random, SEED_BYTES),
    check: (input) =>
      runScenario(new SeededRandom(input.reduce((seed, byte) => seed * 256 + byte, 0))),
  };
}
