// Original file: proto/holdfast/v1/peer.proto

import type { Long } from '@grpc/proto-loader';

export interface PeerIdentity {
  'name'?: (string);
  /**
   * 32 hexadecimal digits.
   */
  'store_id'?: (string);
  /**
   * 32 hexadecimal digits.
   */
  'boot_id'?: (string);
  /**
   * 0 if the node is uninitialized.
   */
  'cluster_id'?: (number | string | Long);
  'member_id'?: (number | string | Long);
  /**
   * The encoded membership in force; empty if the node is uninitialized.
   */
  'membership'?: (Buffer | Uint8Array | string);
  'heartbeat_ms'?: (number);
  'election_timeout_ms'?: (number);
  /**
   * The configured peer address, host:port.
   */
  'peer_address'?: (string);
  'client_address'?: (string);
  /**
   * The membership is not committed and may still be truncated, so joining nodes must not use it.
   */
  'membership_uncommitted'?: (boolean);
  /**
   * The membership contains every change committed before this call. Set only for a caller that believes it is a
   * member but is not in the membership. For a caller from outside its generation and cluster: the cluster has had a
   * quorum.
   */
  'membership_confirmed'?: (boolean);
  /**
   * The newest feature level that the node reads (decision 20).
   */
  'reads_level'?: (number);
  /**
   * The node is uninitialized because its former store was corrupted; that store is kept beside the new one. The
   * node takes no part in a bootstrap.
   */
  'rebuilt'?: (boolean);
  /**
   * Why the node takes no part in its cluster, and what an operator should do; empty if it takes part.
   */
  'problem'?: (string);
  /**
   * The node's zone in its cluster file; empty: none.
   */
  'zone'?: (string);
  /**
   * The node must never vote.
   */
  'read_replica'?: (boolean);
  /**
   * The protocol version: 1.
   */
  'protocol'?: (number);
  /**
   * The node's region in its cluster file; empty: none.
   */
  'region'?: (string);
  /**
   * JSON that describes the last recovery or restore of the cluster (decision 73); empty: there was none.
   */
  'generation'?: (string);
}

export interface PeerIdentity__Output {
  'name': (string);
  /**
   * 32 hexadecimal digits.
   */
  'store_id': (string);
  /**
   * 32 hexadecimal digits.
   */
  'boot_id': (string);
  /**
   * 0 if the node is uninitialized.
   */
  'cluster_id': (string);
  'member_id': (string);
  /**
   * The encoded membership in force; empty if the node is uninitialized.
   */
  'membership': (Buffer);
  'heartbeat_ms': (number);
  'election_timeout_ms': (number);
  /**
   * The configured peer address, host:port.
   */
  'peer_address': (string);
  'client_address': (string);
  /**
   * The membership is not committed and may still be truncated, so joining nodes must not use it.
   */
  'membership_uncommitted': (boolean);
  /**
   * The membership contains every change committed before this call. Set only for a caller that believes it is a
   * member but is not in the membership. For a caller from outside its generation and cluster: the cluster has had a
   * quorum.
   */
  'membership_confirmed': (boolean);
  /**
   * The newest feature level that the node reads (decision 20).
   */
  'reads_level': (number);
  /**
   * The node is uninitialized because its former store was corrupted; that store is kept beside the new one. The
   * node takes no part in a bootstrap.
   */
  'rebuilt': (boolean);
  /**
   * Why the node takes no part in its cluster, and what an operator should do; empty if it takes part.
   */
  'problem': (string);
  /**
   * The node's zone in its cluster file; empty: none.
   */
  'zone': (string);
  /**
   * The node must never vote.
   */
  'read_replica': (boolean);
  /**
   * The protocol version: 1.
   */
  'protocol': (number);
  /**
   * The node's region in its cluster file; empty: none.
   */
  'region': (string);
  /**
   * JSON that describes the last recovery or restore of the cluster (decision 73); empty: there was none.
   */
  'generation': (string);
}
