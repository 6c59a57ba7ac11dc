// Original file: proto/holdfast/v1/admin.proto

import type { OperationCounts as _holdfast_v1_OperationCounts, OperationCounts__Output as _holdfast_v1_OperationCounts__Output } from '../../holdfast/v1/OperationCounts.ts';
import type { FrequentKey as _holdfast_v1_FrequentKey, FrequentKey__Output as _holdfast_v1_FrequentKey__Output } from '../../holdfast/v1/FrequentKey.ts';

export interface DescribeLoadReply {
  'name'?: (string);
  /**
   * As in Raft, such as leader or follower.
   */
  'role'?: (string);
  /**
   * Since the start of the process.
   */
  'uptime_seconds'?: (number | string);
  'cpu_seconds'?: (number | string);
  'reads'?: (_holdfast_v1_OperationCounts | null);
  /**
   * Also transactions.
   */
  'writes'?: (_holdfast_v1_OperationCounts | null);
  /**
   * On the connections of gRPC clients.
   */
  'received_bytes'?: (number | string);
  'sent_bytes'?: (number | string);
  'connections'?: (number);
  'watches'?: (number);
  /**
   * Changes that were sent to watches.
   */
  'events'?: (number | string);
  /**
   * The 99th percentile since the last reply to this method; 0 in the first one.
   */
  'event_loop_delay_seconds'?: (number | string);
  /**
   * The keys that clients requested most in the last minute, estimated from a sample. A range or a transaction counts for its first key.
   */
  'keys'?: (_holdfast_v1_FrequentKey)[];
  /**
   * The same for prefixes that end with a slash.
   */
  'prefixes'?: (_holdfast_v1_FrequentKey)[];
}

export interface DescribeLoadReply__Output {
  'name': (string);
  /**
   * As in Raft, such as leader or follower.
   */
  'role': (string);
  /**
   * Since the start of the process.
   */
  'uptime_seconds': (number);
  'cpu_seconds': (number);
  'reads': (_holdfast_v1_OperationCounts__Output | null);
  /**
   * Also transactions.
   */
  'writes': (_holdfast_v1_OperationCounts__Output | null);
  /**
   * On the connections of gRPC clients.
   */
  'received_bytes': (number);
  'sent_bytes': (number);
  'connections': (number);
  'watches': (number);
  /**
   * Changes that were sent to watches.
   */
  'events': (number);
  /**
   * The 99th percentile since the last reply to this method; 0 in the first one.
   */
  'event_loop_delay_seconds': (number);
  /**
   * The keys that clients requested most in the last minute, estimated from a sample. A range or a transaction counts for its first key.
   */
  'keys': (_holdfast_v1_FrequentKey__Output)[];
  /**
   * The same for prefixes that end with a slash.
   */
  'prefixes': (_holdfast_v1_FrequentKey__Output)[];
}
