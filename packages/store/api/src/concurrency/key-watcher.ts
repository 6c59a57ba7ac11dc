import type { HoldfastError, Revision } from "@holdfast/base";
import { OverloadedError } from "@holdfast/replica";
import type { BlockEvent } from "@holdfast/state-machine";
import { type WatchOutput, type WatchSink, weightOf } from "../watch/watch-messages.ts";
import type { WatchOptions, WatchService } from "../watch/watch-service.ts";
import type { WatchStream } from "../watch/watch-stream.ts";

/** Events of the watched keys, in order, or `lost` if some were compacted or are delayed. */
export type WatchStep = { readonly events: readonly BlockEvent[] } | "lost";

export interface WatchedKeys {
  readonly key: Uint8Array;
  /** As in a range request. */
  readonly rangeEnd?: Uint8Array;
  readonly startRevision: Revision;
  readonly deletionsOnly?: boolean;
}

const SINGLE_KEY: Uint8Array = new Uint8Array(0);

/** Watches keys for a call that waits for a change. The call must {@link close} the watcher. */
export class KeyWatcher implements WatchSink {
  readonly #stream: WatchStream;
  #steps: WatchStep[] = [];
  #bytes = 0;
  #failure: HoldfastError | undefined;
  #wake: () => void = () => undefined;

  /** Throws the errors of {@link WatchService.open}. */
  constructor(watches: WatchService, options: WatchOptions) {
    this.#stream = watches.open(this, options);
  }

  watch(keys: WatchedKeys): void {
    void this.#stream.create({
      watchId: 0n,
      key: keys.key,
      rangeEnd: keys.rangeEnd ?? SINGLE_KEY,
      startRevision: keys.startRevision,
      progressNotify: false,
      noPut: keys.deletionsOnly === true,
      noDelete: false,
      prevKv: false,
      fragment: false,
    });
  }

  /** Resolves with the next step. Rejects after {@link fail}. Calls must not overlap. */
  async next(): Promise<WatchStep> {
    while (true) {
      const step = this.#steps.shift();
      if (step !== undefined) {
        if (step !== "lost") for (const event of step.events) this.#bytes -= weightOf(event);
        this.#stream.responsesRead();
        return step;
      }
      if (this.#failure !== undefined) throw this.#failure;
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
  }

  /** Makes {@link next} reject with this error, after the steps that have arrived. */
  fail(failure: HoldfastError): void {
    this.#failure ??= failure;
    this.#wake();
  }

  /** A waiter that missed its turn would block the whole queue, so it must read instead. */
  delayed(): void {
    if (this.#steps.length === 0) this.#steps.push("lost");
    this.#wake();
  }

  close(): void {
    this.#stream.close();
  }

  get outboxBytes(): number {
    return this.#bytes;
  }

  send(response: WatchOutput): void {
    if (response.kind === "events") {
      const events = response.events.map(({ event }) => event);
      for (const event of events) this.#bytes += weightOf(event);
      this.#steps.push({ events });
    } else if (response.kind === "compacted") this.#steps.push("lost");
    // Fails the call instead of retrying here, because another node may have capacity.
    else if (response.kind === "full") this.fail(new OverloadedError(response.reason));
    else if ("rejection" in response && response.rejection !== undefined)
      this.fail(response.rejection);
    this.#wake();
  }
}
