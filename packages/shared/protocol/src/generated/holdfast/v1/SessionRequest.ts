// Original file: proto/holdfast/v1/session.proto

import type { Long } from '@grpc/proto-loader';

/**
 * All requests of one event-loop iteration. Either part may be empty.
 */
export interface SessionRequest {
  /**
   * A command batch of this session, format version 1 (docs/reference/formats/commands.md). The node writes it to the log
   * without changes, except that it adds its applied index to session-open.
   * Sequence number 1 must be session-open, and no other operation may be.
   */
  'commands'?: (Buffer | Uint8Array | string);
  /**
   * Chosen by the client, in ascending order. Responses name it.
   */
  'read_id'?: (number | string | Long);
  /**
   * Queries, format version 1 (docs/reference/formats/commands.md).
   * An empty list is a latency probe: it is not audited, counted or rate-limited.
   */
  'queries'?: (Buffer | Uint8Array | string);
  /**
   * How long the client waits for the responses, in ms; 0: the server's default.
   */
  'timeout_ms'?: (number);
  /**
   * Whether the node may answer the queries from its own applied state, even if that is old.
   */
  'serializable'?: (boolean);
  /**
   * "critical" or "background"; empty: normal. An overloaded node serves critical requests first, and rejects
   * background ones first.
   */
  'priority'?: (string);
  /**
   * The sampled spans of the client to which the commands belong, each in the format of the W3C header traceparent.
   * A node that exports traces adds its spans to the first 64.
   */
  'command_traces'?: (string)[];
  /**
   * The same for the queries.
   */
  'query_traces'?: (string)[];
}

/**
 * All requests of one event-loop iteration. Either part may be empty.
 */
export interface SessionRequest__Output {
  /**
   * A command batch of this session, format version 1 (docs/reference/formats/commands.md). The node writes it to the log
   * without changes, except that it adds its applied index to session-open.
   * Sequence number 1 must be session-open, and no other operation may be.
   */
  'commands': (Buffer);
  /**
   * Chosen by the client, in ascending order. Responses name it.
   */
  'read_id': (string);
  /**
   * Queries, format version 1 (docs/reference/formats/commands.md).
   * An empty list is a latency probe: it is not audited, counted or rate-limited.
   */
  'queries': (Buffer);
  /**
   * How long the client waits for the responses, in ms; 0: the server's default.
   */
  'timeout_ms': (number);
  /**
   * Whether the node may answer the queries from its own applied state, even if that is old.
   */
  'serializable': (boolean);
  /**
   * "critical" or "background"; empty: normal. An overloaded node serves critical requests first, and rejects
   * background ones first.
   */
  'priority': (string);
  /**
   * The sampled spans of the client to which the commands belong, each in the format of the W3C header traceparent.
   * A node that exports traces adds its spans to the first 64.
   */
  'command_traces': (string)[];
  /**
   * The same for the queries.
   */
  'query_traces': (string)[];
}
