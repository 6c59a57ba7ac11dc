import type { Steps } from "@holdfast/base";
import { OverloadedError, type ReadCall, type ReadPoint } from "@holdfast/replica";
import { SingleReplica } from "./single-replica.ts";
import { eventLoop } from "./watch/watch-fixture.ts";

/**
 * Rejects reads above a number of concurrent ones and above a total number. Each read takes one
 * event-loop iteration.
 */
export class BusyReplica extends SingleReplica {
  readsMax = 0;
  readsLeft: number = Number.POSITIVE_INFINITY;
  rejected = 0;
  #reads = 0;

  override async read<Result>(
    compute: (point: ReadPoint) => Steps<Result>,
    call: ReadCall,
  ): Promise<Result> {
    if (this.#reads >= this.readsMax || this.readsLeft === 0) {
      this.rejected += 1;
      throw new OverloadedError("too many reads wait");
    }
    this.#reads += 1;
    this.readsLeft -= 1;
    try {
      await eventLoop.next();
      return await super.read(compute, call);
    } finally {
      this.#reads -= 1;
    }
  }
}
