// The decoders of JSON and protobuf report errors only as text. No other file reads that text.
import { messageOf } from "@holdfast/base";

/** Whether protobufjs has rejected a message because it is nested too deeply. */
export function isTooDeep(failure: unknown): boolean {
  return /depth exceeded/.test(messageOf(failure));
}

/** Whether an error of `JSON.parse` quotes its input, which may contain a password. */
export function quotesInput(failure: unknown): boolean {
  return messageOf(failure).includes('"');
}

/** protobuf-es repeats a value of the wrong type in its error, which may be a password. */
export function messageWithoutPassword(failure: unknown): string {
  return messageOf(failure).replace(/(password from JSON).*/is, "$1: expected a string");
}
