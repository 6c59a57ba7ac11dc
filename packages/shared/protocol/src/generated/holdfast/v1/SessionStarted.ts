// Original file: proto/holdfast/v1/session.proto

import type { Long } from '@grpc/proto-loader';

/**
 * The node accepts the stream. The session may not exist yet, or may have ended.
 * The node sends this message again after a change of the endpoints, the leader, the degraded nodes, the
 * degradation level or the rate limit.
 */
export interface SessionStarted {
  'protocol'?: (number);
  'cluster_id'?: (number | string | Long);
  'member_id'?: (number | string | Long);
  /**
   * Sequence numbers must be below acked_below + window.
   */
  'window'?: (number);
  /**
   * The size limit of a SessionRequest, in bytes.
   */
  'request_bytes_max'?: (number);
  /**
   * Client addresses of the members, host:port.
   */
  'endpoints'?: (string)[];
  /**
   * What the node rejects: 0 nothing, 1 background requests, 2 requests of any priority, 3 writes, 4 everything except
   * serializable reads.
   */
  'degradation_level'?: (number);
  /**
   * The zone of each endpoint in the cluster file, in the same order. Empty text for nodes without a zone.
   */
  'zones'?: (string)[];
  /**
   * The endpoint of the latest leader. Empty if the node has known none.
   */
  'leader_endpoint'?: (string);
  /**
   * If the keyspace has a rate limit: the number of writes, and of queries, that the client should have in flight.
   * Otherwise 0. The limit does not apply to a batch that only renews or revokes leases.
   */
  'in_flight_max'?: (number);
  /**
   * The node stops reading the stream at this many request bytes in flight. A client that stays below it can always
   * get a keep-alive through. 0 from nodes before version 0.4.0.
   */
  'in_flight_bytes_max'?: (number);
  /**
   * The endpoints of degraded nodes, which clients should avoid. Empty from nodes before version 0.4.0.
   */
  'degraded_endpoints'?: (string)[];
}

/**
 * The node accepts the stream. The session may not exist yet, or may have ended.
 * The node sends this message again after a change of the endpoints, the leader, the degraded nodes, the
 * degradation level or the rate limit.
 */
export interface SessionStarted__Output {
  'protocol': (number);
  'cluster_id': (string);
  'member_id': (string);
  /**
   * Sequence numbers must be below acked_below + window.
   */
  'window': (number);
  /**
   * The size limit of a SessionRequest, in bytes.
   */
  'request_bytes_max': (number);
  /**
   * Client addresses of the members, host:port.
   */
  'endpoints': (string)[];
  /**
   * What the node rejects: 0 nothing, 1 background requests, 2 requests of any priority, 3 writes, 4 everything except
   * serializable reads.
   */
  'degradation_level': (number);
  /**
   * The zone of each endpoint in the cluster file, in the same order. Empty text for nodes without a zone.
   */
  'zones': (string)[];
  /**
   * The endpoint of the latest leader. Empty if the node has known none.
   */
  'leader_endpoint': (string);
  /**
   * If the keyspace has a rate limit: the number of writes, and of queries, that the client should have in flight.
   * Otherwise 0. The limit does not apply to a batch that only renews or revokes leases.
   */
  'in_flight_max': (number);
  /**
   * The node stops reading the stream at this many request bytes in flight. A client that stays below it can always
   * get a keep-alive through. 0 from nodes before version 0.4.0.
   */
  'in_flight_bytes_max': (number);
  /**
   * The endpoints of degraded nodes, which clients should avoid. Empty from nodes before version 0.4.0.
   */
  'degraded_endpoints': (string)[];
}
