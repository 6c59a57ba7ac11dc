// PeerLink's policy, as pure functions of the link's state (decision 31).
import type { ProbeResponse } from "./tcp-probe.ts";

export interface ProbeObservation {
  readonly response: ProbeResponse;
  readonly state: "disconnected" | "handshaking" | "connected";
  /** Whether the probed address is still the one to dial. It may change during a probe. */
  readonly isCurrentAddress: boolean;
}

export type ProbeAction = "none" | "probe-again" | "dial-new-address" | "connect" | "back-off";

/** The step after a TCP probe. The response `refused` has already closed any connection. */
export function actionAfterProbe({
  response,
  state,
  isCurrentAddress,
}: ProbeObservation): ProbeAction {
  if (state === "connected") return "none";
  if (state === "handshaking") return "probe-again";
  if (!isCurrentAddress) return "dial-new-address";
  return response === "open" ? "connect" : "back-off";
}

/** A log line about failed dials. */
export interface DialReport {
  readonly reason: string;
  readonly level: "info" | "warn";
}

export interface DialFailure {
  readonly reason: string;
  /** Whether the peer has never connected, and is still within `firstContactMs`. */
  readonly mayBeStarting: boolean;
  /** The latest report since the last connection. */
  readonly lastReport: DialReport | undefined;
}

/** What to log after all addresses have failed; `undefined` if it would repeat the last line. */
export function dialReport({
  reason,
  mayBeStarting,
  lastReport,
}: DialFailure): DialReport | undefined {
  const level = mayBeStarting ? "info" : "warn";
  return reason === lastReport?.reason && level === lastReport.level
    ? undefined
    : { reason, level };
}
