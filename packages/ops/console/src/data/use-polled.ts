import { useEffect, useState } from "preact/hooks";

const POLL_MS = 1_000;

export interface Polled<Answer> {
  readonly answer: Answer | undefined;
  /** Why the last request failed. */
  readonly failure: string;
}

/**
 * Repeats a request, a second after each response. Starts again if one of `inputs` changes.
 *
 * @param ask Its signal is aborted when the response is no longer needed.
 * @param pauseMsAfter Lengthens the pause after a response.
 */
export function usePolled<Answer>(
  ask: (signal: AbortSignal) => Promise<Answer>,
  inputs: readonly unknown[],
  pauseMsAfter: (answer: Answer) => number = () => 0,
): Polled<Answer> {
  const [polled, setPolled] = useState<Polled<Answer>>({ answer: undefined, failure: "" });
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const ended = new AbortController();
    const next = async (): Promise<void> => {
      const result = await ask(ended.signal).then(
        (answer) => ({ answer, failure: "" }),
        (failure: Error) => ({ failure: failure.message }),
      );
      if (ended.signal.aborted) return;
      setPolled((last) => ({ ...last, ...result }));
      const pauseMs = "answer" in result ? pauseMsAfter(result.answer) : 0;
      timer = setTimeout(() => void next(), Math.max(POLL_MS, pauseMs));
    };
    void next();
    return () => {
      ended.abort();
      clearTimeout(timer);
    };
  }, [...inputs]);
  return polled;
}
