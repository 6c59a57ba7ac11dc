import type { ConnectionOptions } from "../connection-options.ts";
import {
  ACK,
  ConnectionError,
  ENABLE_PUSH,
  encodeFrame,
  FLOW_CONTROL_ERROR,
  FRAME_BYTES_MAX,
  FRAME_SIZE_ERROR,
  INITIAL_WINDOW_SIZE,
  MAX_CONCURRENT_STREAMS,
  MAX_FRAME_SIZE,
  MAX_HEADER_LIST_SIZE,
  PROTOCOL_ERROR,
  SETTINGS,
  WINDOW_BYTES_MAX,
} from "./frames.ts";
import { HEADER_LIST_BYTES_MAX } from "./header-blocks.ts";

export const SETTINGS_ACK: Buffer = encodeFrame(SETTINGS, { flags: ACK }, Buffer.alloc(0));

/** Encodes the SETTINGS frame that the server sends first. */
export function encodeSettings({ streamsMax, streamWindowBytes }: ConnectionOptions): Buffer {
  const settings = Buffer.alloc(18);
  settings.writeUInt16BE(MAX_CONCURRENT_STREAMS);
  settings.writeUInt32BE(streamsMax, 2);
  settings.writeUInt16BE(MAX_HEADER_LIST_SIZE, 6);
  settings.writeUInt32BE(HEADER_LIST_BYTES_MAX, 8);
  settings.writeUInt16BE(INITIAL_WINDOW_SIZE, 12);
  settings.writeUInt32BE(streamWindowBytes, 14);
  return encodeFrame(SETTINGS, {}, settings);
}

/** Encodes the SETTINGS frame that a client sends first. It turns pushes off. */
export function encodeClientSettings(streamWindowBytes: number): Buffer {
  const settings = Buffer.alloc(12);
  settings.writeUInt16BE(ENABLE_PUSH);
  settings.writeUInt16BE(INITIAL_WINDOW_SIZE, 6);
  settings.writeUInt32BE(streamWindowBytes, 8);
  return encodeFrame(SETTINGS, {}, settings);
}

/**
 * Checks the settings of the other side, and returns its initial window for streams if it has set
 * one. @throws ConnectionError
 */
export function readStreamWindow(settings: Buffer): number | undefined {
  if (settings.length % 6 !== 0)
    throw new ConnectionError(FRAME_SIZE_ERROR, "truncated SETTINGS frame");
  let window: number | undefined;
  for (let at = 0; at < settings.length; at += 6) {
    const identifier = settings.readUInt16BE(at);
    const value = settings.readUInt32BE(at + 2);
    checkSetting(identifier, value);
    if (identifier === INITIAL_WINDOW_SIZE) window = value;
  }
  return window;
}

function checkSetting(identifier: number, value: number): void {
  if (identifier === ENABLE_PUSH && value > 1) {
    throw new ConnectionError(PROTOCOL_ERROR, `${value} is not a valid ENABLE_PUSH`);
  }
  // The server does not use the value, because it never sends larger frames than the minimum.
  if (identifier === MAX_FRAME_SIZE && (value < FRAME_BYTES_MAX || value >= 2 ** 24)) {
    throw new ConnectionError(PROTOCOL_ERROR, `${value} is not a valid MAX_FRAME_SIZE`);
  }
  if (identifier === INITIAL_WINDOW_SIZE && value > WINDOW_BYTES_MAX) {
    throw new ConnectionError(FLOW_CONTROL_ERROR, "flow-control window too large");
  }
}
