import type { ClusterEvent, EventMessage } from "@holdfast/replica";
import {
  countAt,
  exactFields,
  fieldsOf,
  MalformedPeerDataError,
  memberIdAt,
  textAt,
} from "./codec/peer-fields.ts";

/** Message kinds of peer format 1, as in peer-codec.ts. */
export const EVENTS_REQUEST = 12;
export const EVENTS = 13;

const SEVERITIES: readonly ClusterEvent["severity"][] = ["info", "warn", "error"];
/** The encoded size of an event without its texts, at most. */
const EVENT_BYTES = 64;

/** Encodes a message about events as positional fields (docs/reference/formats/peer-messages.md). */
export function eventMessageFields(message: EventMessage): readonly unknown[] {
  const { from } = message;
  if (message.kind === "events-request") return [EVENTS_REQUEST, from, message.known];
  const events = message.events.map(({ node, number, at, severity, kind, text }) => [
    node,
    number,
    at,
    SEVERITIES.indexOf(severity),
    kind,
    text,
  ]);
  return [EVENTS, from, events];
}

/** @throws MalformedPeerDataError if the fields are invalid. */
export function eventsRequestOf(value: unknown): EventMessage {
  const what = "events-request";
  const fields = exactFields(value, 3, what);
  const known = fieldsOf(fields[2], what).map((each) => {
    const pair = exactFields(each, 2, what);
    return [textAt(pair, 0, what), countAt(pair, 1, what)] as const;
  });
  return { kind: what, from: memberIdAt(fields, 1, what), known };
}

/** @throws MalformedPeerDataError if the fields are invalid. */
export function eventsOf(value: unknown): EventMessage {
  const fields = exactFields(value, 3, "events");
  const events = fieldsOf(fields[2], "events").map(eventOf);
  return { kind: "events", from: memberIdAt(fields, 1, "events"), events };
}

function eventOf(value: unknown): ClusterEvent {
  const what = "event";
  const fields = exactFields(value, 6, what);
  const severity = SEVERITIES[countAt(fields, 3, what)];
  if (severity === undefined) throw new MalformedPeerDataError("event: unknown severity");
  return {
    node: textAt(fields, 0, what),
    number: countAt(fields, 1, what),
    at: countAt(fields, 2, what),
    severity,
    kind: textAt(fields, 4, what),
    text: textAt(fields, 5, what),
  };
}

/** The maximum encoded size of a message, without its first fields. A character takes up to three bytes. */
export function eventMessageBytes(message: EventMessage): number {
  const texts =
    message.kind === "events-request"
      ? message.known.map(([node]) => node)
      : message.events.map(({ node, kind, text }) => node + kind + text);
  return texts.reduce((sum, text) => sum + EVENT_BYTES + 3 * text.length, 0);
}
