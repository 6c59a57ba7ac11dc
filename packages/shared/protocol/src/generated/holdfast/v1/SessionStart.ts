// Original file: proto/holdfast/v1/session.proto


/**
 * The first message of every stream.
 */
export interface SessionStart {
  /**
   * 16 random bytes, chosen by the client. They stay the same after a reconnect. All batches of the stream
   * belong to this session.
   */
  'session_id'?: (Buffer | Uint8Array | string);
  /**
   * The version of this protocol: 1.
   */
  'protocol'?: (number);
}

/**
 * The first message of every stream.
 */
export interface SessionStart__Output {
  /**
   * 16 random bytes, chosen by the client. They stay the same after a reconnect. All batches of the stream
   * belong to this session.
   */
  'session_id': (Buffer);
  /**
   * The version of this protocol: 1.
   */
  'protocol': (number);
}
