import type { ClientDuplexStream, ServiceError } from "@grpc/grpc-js";
import { eventually } from "@holdfast/testkit";
import {
  type Comparable,
  type ComparableFields,
  isFields,
  plainOf,
} from "../responses/plain-value.ts";

const ANSWERS_WITHIN_MS = 15_000;

/** Records the messages of a stream with watches. */
export class WatchRecorder {
  /** Messages without events, in order. */
  readonly answers: ComparableFields[] = [];
  readonly #call: ClientDuplexStream<object, unknown>;
  readonly #events = new Map<string, Comparable[]>();
  #failure: Error | undefined;

  constructor(call: ClientDuplexStream<object, unknown>) {
    this.#call = call;
    call.on("data", (response: unknown) => this.#take(plainOf(response)));
    call.on("error", (failure: ServiceError) => {
      this.#failure = failure;
    });
  }

  ask(request: object): void {
    this.#call.write(request);
  }

  /** Returns all events of a watch. Servers may divide them into messages differently. */
  eventsOf(watch: string): readonly Comparable[] {
    return this.#events.get(watch) ?? [];
  }

  /** Waits for the message without events with this number, and returns it. */
  async answer(count: number, what: string): Promise<ComparableFields> {
    return this.wait(() => this.answers[count - 1], what);
  }

  async wait<Value>(look: () => Value | undefined, what: string): Promise<Value> {
    const found = await eventually(
      () => {
        if (this.#failure !== undefined) return { failure: this.#failure };
        const value = look();
        return value === undefined || value === false ? undefined : { value };
      },
      { within: ANSWERS_WITHIN_MS, what },
    );
    if ("failure" in found) throw found.failure;
    return found.value;
  }

  close(): void {
    this.#call.cancel();
  }

  #take(response: Comparable): void {
    if (!isFields(response)) return;
    const { events, watch_id: watch, created } = response;
    // The id may have belonged to an earlier watch.
    if (created === true) this.#events.delete(String(watch));
    if (!Array.isArray(events) || events.length === 0) {
      this.answers.push(response);
      return;
    }
    const known = this.#events.get(String(watch)) ?? [];
    known.push(...events);
    this.#events.set(String(watch), known);
  }
}
