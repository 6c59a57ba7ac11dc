// Original file: proto/holdfast/v1/peer.proto

import type * as grpc from '@grpc/grpc-js'
import type { MethodDefinition } from '@grpc/proto-loader'
import type { PeerFrame as _holdfast_v1_PeerFrame, PeerFrame__Output as _holdfast_v1_PeerFrame__Output } from '../../holdfast/v1/PeerFrame.ts';
import type { PeerIdentity as _holdfast_v1_PeerIdentity, PeerIdentity__Output as _holdfast_v1_PeerIdentity__Output } from '../../holdfast/v1/PeerIdentity.ts';
import type { SnapshotChunk as _holdfast_v1_SnapshotChunk, SnapshotChunk__Output as _holdfast_v1_SnapshotChunk__Output } from '../../holdfast/v1/SnapshotChunk.ts';
import type { SnapshotRequest as _holdfast_v1_SnapshotRequest, SnapshotRequest__Output as _holdfast_v1_SnapshotRequest__Output } from '../../holdfast/v1/SnapshotRequest.ts';

/**
 * The service of the peer port, for the nodes of one cluster.
 */
export interface PeerClient extends grpc.Client {
  /**
   * Carries messages from the caller. The first frame in each direction is an identity. Fails with
   * FAILED_PRECONDITION and the reason if the caller is not a member of this cluster.
   */
  Exchange(metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientDuplexStream<_holdfast_v1_PeerFrame, _holdfast_v1_PeerFrame__Output>;
  Exchange(options?: grpc.CallOptions): grpc.ClientDuplexStream<_holdfast_v1_PeerFrame, _holdfast_v1_PeerFrame__Output>;
  /**
   * Carries messages from the caller. The first frame in each direction is an identity. Fails with
   * FAILED_PRECONDITION and the reason if the caller is not a member of this cluster.
   */
  exchange(metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientDuplexStream<_holdfast_v1_PeerFrame, _holdfast_v1_PeerFrame__Output>;
  exchange(options?: grpc.CallOptions): grpc.ClientDuplexStream<_holdfast_v1_PeerFrame, _holdfast_v1_PeerFrame__Output>;
  
  /**
   * Returns one chunk of a snapshot that this node, as leader, has offered to the caller. Callers use a separate
   * connection. NOT_FOUND: the snapshot is no longer available. FAILED_PRECONDITION: as for Exchange.
   */
  FetchSnapshot(argument: _holdfast_v1_SnapshotRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_SnapshotChunk__Output>): grpc.ClientUnaryCall;
  FetchSnapshot(argument: _holdfast_v1_SnapshotRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_SnapshotChunk__Output>): grpc.ClientUnaryCall;
  FetchSnapshot(argument: _holdfast_v1_SnapshotRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_SnapshotChunk__Output>): grpc.ClientUnaryCall;
  FetchSnapshot(argument: _holdfast_v1_SnapshotRequest, callback: grpc.requestCallback<_holdfast_v1_SnapshotChunk__Output>): grpc.ClientUnaryCall;
  /**
   * Returns one chunk of a snapshot that this node, as leader, has offered to the caller. Callers use a separate
   * connection. NOT_FOUND: the snapshot is no longer available. FAILED_PRECONDITION: as for Exchange.
   */
  fetchSnapshot(argument: _holdfast_v1_SnapshotRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_SnapshotChunk__Output>): grpc.ClientUnaryCall;
  fetchSnapshot(argument: _holdfast_v1_SnapshotRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_SnapshotChunk__Output>): grpc.ClientUnaryCall;
  fetchSnapshot(argument: _holdfast_v1_SnapshotRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_SnapshotChunk__Output>): grpc.ClientUnaryCall;
  fetchSnapshot(argument: _holdfast_v1_SnapshotRequest, callback: grpc.requestCallback<_holdfast_v1_SnapshotChunk__Output>): grpc.ClientUnaryCall;
  
  /**
   * Returns this node's identity, even if it is uninitialized.
   */
  Hello(argument: _holdfast_v1_PeerIdentity, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_PeerIdentity__Output>): grpc.ClientUnaryCall;
  Hello(argument: _holdfast_v1_PeerIdentity, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_PeerIdentity__Output>): grpc.ClientUnaryCall;
  Hello(argument: _holdfast_v1_PeerIdentity, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_PeerIdentity__Output>): grpc.ClientUnaryCall;
  Hello(argument: _holdfast_v1_PeerIdentity, callback: grpc.requestCallback<_holdfast_v1_PeerIdentity__Output>): grpc.ClientUnaryCall;
  /**
   * Returns this node's identity, even if it is uninitialized.
   */
  hello(argument: _holdfast_v1_PeerIdentity, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_PeerIdentity__Output>): grpc.ClientUnaryCall;
  hello(argument: _holdfast_v1_PeerIdentity, metadata: grpc.Metadata, callback: grpc.requestCallback<_holdfast_v1_PeerIdentity__Output>): grpc.ClientUnaryCall;
  hello(argument: _holdfast_v1_PeerIdentity, options: grpc.CallOptions, callback: grpc.requestCallback<_holdfast_v1_PeerIdentity__Output>): grpc.ClientUnaryCall;
  hello(argument: _holdfast_v1_PeerIdentity, callback: grpc.requestCallback<_holdfast_v1_PeerIdentity__Output>): grpc.ClientUnaryCall;
  
}

/**
 * The service of the peer port, for the nodes of one cluster.
 */
export interface PeerHandlers extends grpc.UntypedServiceImplementation {
  /**
   * Carries messages from the caller. The first frame in each direction is an identity. Fails with
   * FAILED_PRECONDITION and the reason if the caller is not a member of this cluster.
   */
  Exchange: grpc.handleBidiStreamingCall<_holdfast_v1_PeerFrame__Output, _holdfast_v1_PeerFrame>;
  
  /**
   * Returns one chunk of a snapshot that this node, as leader, has offered to the caller. Callers use a separate
   * connection. NOT_FOUND: the snapshot is no longer available. FAILED_PRECONDITION: as for Exchange.
   */
  FetchSnapshot: grpc.handleUnaryCall<_holdfast_v1_SnapshotRequest__Output, _holdfast_v1_SnapshotChunk>;
  
  /**
   * Returns this node's identity, even if it is uninitialized.
   */
  Hello: grpc.handleUnaryCall<_holdfast_v1_PeerIdentity__Output, _holdfast_v1_PeerIdentity>;
  
}

export interface PeerDefinition extends grpc.ServiceDefinition {
  Exchange: MethodDefinition<_holdfast_v1_PeerFrame, _holdfast_v1_PeerFrame, _holdfast_v1_PeerFrame__Output, _holdfast_v1_PeerFrame__Output>
  FetchSnapshot: MethodDefinition<_holdfast_v1_SnapshotRequest, _holdfast_v1_SnapshotChunk, _holdfast_v1_SnapshotRequest__Output, _holdfast_v1_SnapshotChunk__Output>
  Hello: MethodDefinition<_holdfast_v1_PeerIdentity, _holdfast_v1_PeerIdentity, _holdfast_v1_PeerIdentity__Output, _holdfast_v1_PeerIdentity__Output>
}
