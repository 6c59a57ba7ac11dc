import type { Cancel, Millis } from "@holdfast/protocol/runtime";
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
