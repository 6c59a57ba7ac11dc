import type { Millis } from "@holdfast/base";
import type { Holdfast, SessionStream, SessionTransport } from "@holdfast/client/core";
import { connectClient, type Workload } from "../clients/workload.ts";
import type { Dice } from "../dice.ts";
import { ProcessTime } from "../machine/process-time.ts";

const CALL_MS: Millis = 5_000;

/** A process with one SDK client. It can be paused and killed, and its frames can be delayed. */
export class WorkerProcess {
  readonly time: ProcessTime;
  readonly client: Holdfast;
  readonly #workload: Workload;
  readonly #streams = new Set<SessionStream>();
  /** What the client has sent during a stall. */
  #held: (() => void)[] | undefined;

  constructor(workload: Workload, dice: Dice) {
    this.#workload = workload;
    this.time = new ProcessTime(workload.timeline);
    const wire: SessionTransport = { open: (address, handlers) => this.#open(address, handlers) };
    this.client = connectClient(workload, dice, this.time, CALL_MS, { ...workload, wire });
  }

  /** Never resolves if the process ends first. */
  sleep(ms: Millis): Promise<void> {
    return new Promise((resolve) => void this.time.timer(ms, resolve));
  }

  /** Delays all frames. A write then arrives after its lease has ended, unknown to the SDK. */
  stall(forMs: Millis): void {
    if (this.#held !== undefined) return;
    const held: (() => void)[] = [];
    this.#held = held;
    this.#workload.timeline.after(forMs, () => {
      this.#held = undefined;
      for (const send of held) send();
    });
  }

  kill(): void {
    for (const stream of this.#streams) this.#send(() => stream.close());
    this.time.end();
  }

  #send(send: () => void): void {
    if (this.time.hasEnded) return;
    if (this.#held === undefined) send();
    else this.#held.push(send);
  }

  #open(...[address, handlers]: Parameters<SessionTransport["open"]>): SessionStream {
    let isClosed = false;
    const deliver = (event: () => void): void => this.time.run(() => isClosed || event());
    const stream = this.#workload.wire.open(address, {
      received: (reply) => deliver(() => handlers.received(reply)),
      ended: (reason) => deliver(() => handlers.ended(reason)),
    });
    this.#streams.add(stream);
    return {
      send: (frame) => this.#send(() => stream.send(frame)),
      close: () => {
        isClosed = true;
        this.#streams.delete(stream);
        this.#send(() => stream.close());
      },
    };
  }
}
