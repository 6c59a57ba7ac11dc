import { messageOf } from "@holdfast/base";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { RequestFailure } from "../request-failure.ts";

export interface Action {
  readonly isBusy: boolean;
  /** Says how the last action has ended. */
  readonly outcome: VNode;
  /**
   * @param done A participle, such as `paused`.
   * @param change Returns a sentence about its effect.
   */
  run(done: string, change: () => Promise<string>): void;
}

/** A failure after a part of the action has taken effect. Its message says so. */
export class PartialFailure extends Error {}

/** Runs one change of a queue at a time, and then `refresh`. */
export function useAction(refresh: () => void): Action {
  const [isBusy, setBusy] = useState(false);
  const [last, setLast] = useState({ text: "", isProblem: false });
  const run = async (done: string, change: () => Promise<string>): Promise<void> => {
    setBusy(true);
    setLast({ text: "", isProblem: false });
    try {
      setLast({ text: await change(), isProblem: false });
    } catch (failure) {
      setLast({ text: describeFailure(done, failure), isProblem: true });
    }
    setBusy(false);
    refresh();
  };
  return {
    isBusy,
    outcome: (
      <p class="outcome" role={last.isProblem ? "alert" : "status"}>
        {last.text}
      </p>
    ),
    run: (done, change) => void (isBusy || run(done, change)),
  };
}

function describeFailure(done: string, failure: unknown): string {
  const reason = messageOf(failure);
  if (failure instanceof PartialFailure) return reason;
  return failure instanceof RequestFailure && failure.isRejection
    ? `Not ${done}: ${reason}.`
    : `It is unknown whether it was ${done}: ${reason}. It is safe to try again.`;
}
