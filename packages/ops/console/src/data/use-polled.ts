import { useEffect, useState } from "preact/hooks";

const POLL_MS = 1_000;

export interface Polled<Answer> {
  readonly answer: Answer | undefined;
  /** Why the last request failed. */
  readonly failure: string;
}

/** Repeats a request, a second after each response. Starts again if one of `inputs` changes. */
export function usePolled<Answer>(
  ask: () => Promise<Answer>,
  inputs: readonly unknown[],
): Polled<Answer> {
  const [polled, setPolled] = useState<Polled<Answer>>({ answer: undefined, failure: "" });
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isEnded = false;
    const next = async (): Promise<void> => {
      const result = await ask().then(
        (answer) => ({ answer, failure: "" }),
        (failure: Error) => ({ failure: failure.message }),
      );
      if (isEnded) return;
      setPolled((last) => ({ ...last, ...result }));
      timer = setTimeout(() => void next(), POLL_MS);
    };
    void next();
    return () => {
      isEnded = true;
      clearTimeout(timer);
    };
  }, [...inputs]);
  return polled;
}
