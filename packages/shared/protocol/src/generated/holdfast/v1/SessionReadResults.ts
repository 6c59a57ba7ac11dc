// Original file: proto/holdfast/v1/session.proto

import type { Long } from '@grpc/proto-loader';

export interface SessionReadResults {
  'read_id'?: (number | string | Long);
  /**
   * Range results, format version 1 (docs/reference/formats/commands.md), one for each query.
   */
  'results'?: (Buffer | Uint8Array | string);
  /**
   * How old the state may be that answered a serializable request, in ms, at least 1. 0: unknown, or linearizable.
   */
  'age_ms'?: (number | string | Long);
}

export interface SessionReadResults__Output {
  'read_id': (string);
  /**
   * Range results, format version 1 (docs/reference/formats/commands.md), one for each query.
   */
  'results': (Buffer);
  /**
   * How old the state may be that answered a serializable request, in ms, at least 1. 0: unknown, or linearizable.
   */
  'age_ms': (string);
}
