import { fromByteString, pause, type Steps } from "@holdfast/base";
import { dispatch, endClaim, type QueueWriter } from "./claims.ts";
import { endDelays, forgetIds } from "./jobs.ts";
import { delayEndOf, forgetTimeOf, nextMsOf, type Queue, timeoutOf } from "./queue-table.ts";

/** One step ends about this many delays, and forgets as many ids. Other writes wait for it. */
const STEP_ROWS = 512;
/** It serves this many queues, those with the earliest times first. */
const STEP_QUEUES = 128;

/** Ends the first delays and timeouts that are due, and forgets the first ids that are. */
export function* advanceQueues(writer: QueueWriter): Steps<void> {
  const { queues } = writer;
  if (queues.nextMs > queues.timeMs) return;
  const due = [...queues.all()]
    .map((queue) => ({ queue, ms: nextMsOf(queue) }))
    .filter(({ ms }) => ms <= queues.timeMs)
    .sort((a, b) => a.ms - b.ms || a.queue.state.number - b.queue.state.number)
    .slice(0, STEP_QUEUES);
  // An equal share keeps one queue with many due jobs from delaying the others.
  const limit = Math.ceil(STEP_ROWS / due.length);
  for (const { queue } of due) {
    queues.changed(queue);
    yield* endTimeouts(writer, queue);
    if (delayEndOf(queue) <= queues.timeMs) yield* endDelays(queues, queue, limit);
    if (forgetTimeOf(queue) <= queues.timeMs) yield* forgetIds(queues, queue, limit);
    yield* dispatch(writer, queue);
  }
  queues.findNextMs();
}

function* endTimeouts({ queues, work }: QueueWriter, queue: Queue): Steps<void> {
  for (const worker of [...queue.workers]) {
    for (let claim = worker.claims[0]; claim !== undefined; claim = worker.claims[0]) {
      if (timeoutOf(worker) > queues.timeMs) break;
      const error = fromByteString(`the job timed out after ${worker.terms.timeoutMs} ms`);
      // A suspect waits for the other jobs of its worker, which is not its fault.
      yield* endClaim(
        queues,
        claim,
        claim.isSuspect && !claim.isStarted ? "return" : "fail",
        error,
      );
      if (work.spend(2)) yield* pause();
    }
  }
}
