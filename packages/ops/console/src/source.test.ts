import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { RequestFailure } from "./request-failure.ts";
import { LOADING, type PollOptions, poll, type Source } from "./source.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A poll whose requests the test answers one by one. */
class Polled {
  source: Source<string> = LOADING;
  signal: AbortSignal | undefined;
  readonly stop: () => void;
  #response = Promise.withResolvers<string>();

  constructor(options?: PollOptions<string>) {
    const ask = (signal: AbortSignal): Promise<string> => {
      this.signal = signal;
      this.#response = Promise.withResolvers();
      return this.#response.promise;
    };
    const update = (change: (last: Source<string>) => Source<string>): void => {
      this.source = change(this.source);
    };
    this.stop = poll(ask, update, options);
  }

  /** Answers the current request, and waits for the next one. */
  async respond(answer: string | Error): Promise<Source<string>> {
    if (answer instanceof Error) this.#response.reject(answer);
    else this.#response.resolve(answer);
    await vi.advanceTimersByTimeAsync(1_000);
    return this.source;
  }
}

test("a value is stale while its refresh hangs, and live again after a response", async () => {
  const polled = new Polled();
  const readAt = Date.now();
  expect(await polled.respond("old")).toMatchObject({ state: "live", value: "old" });

  await vi.advanceTimersByTimeAsync(3_000);

  expect(polled.source).toMatchObject({ state: "stale", value: "old", readAt });
  expect(await polled.respond("new")).toMatchObject({ state: "live", value: "new" });
});

test("a request that is always slow does not make its value stale", async () => {
  const polled = new Polled();
  await vi.advanceTimersByTimeAsync(10_000);
  expect(polled.source.state).toBe("loading");
  await polled.respond("slow");

  await vi.advanceTimersByTimeAsync(10_000);

  expect(polled.source.state).toBe("live");
});

test.each([undefined, 429, 503, 504])("the status %s keeps a value as stale", async (status) => {
  const polled = new Polled();
  const failure = new RequestFailure("", status);

  expect((await polled.respond(failure)).state).toBe("failed");
  await polled.respond("old");
  expect(await polled.respond(failure)).toMatchObject({ state: "stale", value: "old" });
});

test.each([401, 403, 404])("the status %s discards the value", async (status) => {
  const polled = new Polled();
  await polled.respond("secret");

  expect(await polled.respond(new RequestFailure("rejected", status))).toEqual({
    state: "failed",
    reason: "rejected",
    status,
  });
});

test("a response may be stale when it arrives", async () => {
  const polled = new Polled({ whyStale: () => "no leader" });

  expect(await polled.respond("copy")).toEqual({
    state: "stale",
    value: "copy",
    reason: "no leader",
  });
});

test("stopping aborts the request, and ignores its response", async () => {
  const polled = new Polled();

  polled.stop();

  expect(polled.signal?.aborted).toBe(true);
  expect(await polled.respond("late")).toEqual(LOADING);
  expect(vi.getTimerCount()).toBe(0);
});
