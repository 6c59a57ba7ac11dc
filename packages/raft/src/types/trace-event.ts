import type { LogIndex, Term } from "@holdfast/base";
import type { Message } from "./message.ts";

/** A message with the fields of etcd's Raft traces. Fields that a kind of message lacks are 0 or `false`. */
export interface TraceMessage {
  readonly type: Message["kind"];
  readonly term: Term;
  readonly from: string;
  readonly to: string;
  readonly entries: number;
  readonly logTerm: Term;
  readonly index: LogIndex;
  readonly commit: LogIndex;
  readonly reject: boolean;
  readonly rejectHint: LogIndex;
}

/**
 * One event in the format of etcd's traces, so that a run can be checked against a specification
 * (docs/reference/formats/trace.md).
 */
export interface TraceEvent {
  readonly name: string;
  readonly nid: string;
  readonly state: { readonly term: Term; readonly vote: string; readonly commit: LogIndex };
  readonly role: string;
  /** Index of the last entry. */
  readonly log: LogIndex;
  /** The voters, and the outgoing voters of a joint configuration. */
  readonly conf: readonly [readonly string[], readonly string[]];
  readonly msg?: TraceMessage;
}

/** Receives events synchronously, in order. It must not call the core. */
export type TraceSink = (event: TraceEvent) => void;
