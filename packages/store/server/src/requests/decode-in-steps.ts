import { Semaphore } from "@holdfast/base";
import { OverloadedError } from "@holdfast/replica";
import { SLICES } from "./shared-slices.ts";

/**
 * The number of large requests that the node decodes at a time. A decoded request takes many times
 * its size in memory.
 */
const DECODING_MAX = 4;
/** Maximum size of the large requests that are being decoded or wait for that, in bytes. */
const UNDECODED_BYTES_MAX = 128 * 1024 * 1024;
/** Added to the size of each request, for the result of its first step. */
const REQUEST_OVERHEAD_BYTES = 64 * 1024;

const decoding = new Semaphore(DECODING_MAX);
let undecodedBytes = 0;

/**
 * Runs the steps that decode a request of `bytes`. Returns a promise only if there are several
 * steps. It resolves at the beginning of a turn, because the handler of a large request takes a
 * slice too.
 *
 * @throws OverloadedError if too many large requests wait
 */
export function decodeInSteps<Request>(
  steps: Iterator<void, Request>,
  bytes: number,
): Request | Promise<Request> {
  const first = steps.next();
  if (first.done === true) return first.value;
  const weight = bytes + REQUEST_OVERHEAD_BYTES;
  if (undecodedBytes + weight > UNDECODED_BYTES_MAX) {
    throw new OverloadedError(
      "this node is overloaded: too many large requests are waiting to be decoded; try again",
    );
  }
  undecodedBytes += weight;
  return decoding.run(async () => {
    try {
      return await finish(steps);
    } finally {
      undecodedBytes -= weight;
    }
  });
}

async function finish<Request>(steps: Iterator<void, Request>): Promise<Request> {
  for (;;) {
    if (SLICES.isOver) await SLICES.next();
    const step = steps.next();
    if (step.done !== true) continue;
    await SLICES.next();
    return step.value;
  }
}
