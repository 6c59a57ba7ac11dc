import type { Cancel, Millis } from "@holdfast/protocol/runtime";
import { RequestError } from "../request-error.ts";
import type { SessionStream } from "./session-transport.ts";

/** One attempt to connect, and its stream. A reply of an earlier attempt is ignored. */
export interface Attempt {
  readonly address: string;
  stream: SessionStream | undefined;
  startedAt: Millis | undefined;
  degradationLevel: number | undefined;
  cancelOpening: Cancel;
}

export function newAttempt(address: string): Attempt {
  return {
    address,
    stream: undefined,
    startedAt: undefined,
    degradationLevel: undefined,
    cancelOpening: () => undefined,
  };
}

/** The error of a failed attempt. */
export function unavailable(address: string, reason: string, cause?: unknown): RequestError {
  return new RequestError({
    code: "UNAVAILABLE",
    message: `${address}: ${reason}`,
    outcome: "not-applied",
    retryable: true,
    cause,
  });
}
