// Original file: proto/holdfast/v1/session.proto

import type * as grpc from '@grpc/grpc-js'
import type { MethodDefinition } from '@grpc/proto-loader'
import type { SessionFrame as _holdfast_v1_SessionFrame, SessionFrame__Output as _holdfast_v1_SessionFrame__Output } from '../../holdfast/v1/SessionFrame.ts';
import type { SessionReply as _holdfast_v1_SessionReply, SessionReply__Output as _holdfast_v1_SessionReply__Output } from '../../holdfast/v1/SessionReply.ts';

/**
 * The protocol of the TypeScript SDK: one stream, whose messages each have all requests of one iteration
 * of the client's event loop. The cluster applies each write once, identified by its session and sequence number.
 * 
 * Each stream serves one session, but the node accepts the stream before the session exists. The client
 * opens the session with its first batch, which has sequence number 1 and contains only session-open. It
 * sends other batches only after the result of the first. Like every batch, the first may be sent again
 * unchanged, on this stream or another, and still opens only one session. A client that only reads needs no session.
 */
export interface SessionClient extends grpc.Client {
  Open(metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientDuplexStream<_holdfast_v1_SessionFrame, _holdfast_v1_SessionReply__Output>;
  Open(options?: grpc.CallOptions): grpc.ClientDuplexStream<_holdfast_v1_SessionFrame, _holdfast_v1_SessionReply__Output>;
  open(metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientDuplexStream<_holdfast_v1_SessionFrame, _holdfast_v1_SessionReply__Output>;
  open(options?: grpc.CallOptions): grpc.ClientDuplexStream<_holdfast_v1_SessionFrame, _holdfast_v1_SessionReply__Output>;
  
}

/**
 * The protocol of the TypeScript SDK: one stream, whose messages each have all requests of one iteration
 * of the client's event loop. The cluster applies each write once, identified by its session and sequence number.
 * 
 * Each stream serves one session, but the node accepts the stream before the session exists. The client
 * opens the session with its first batch, which has sequence number 1 and contains only session-open. It
 * sends other batches only after the result of the first. Like every batch, the first may be sent again
 * unchanged, on this stream or another, and still opens only one session. A client that only reads needs no session.
 */
export interface SessionHandlers extends grpc.UntypedServiceImplementation {
  Open: grpc.handleBidiStreamingCall<_holdfast_v1_SessionFrame__Output, _holdfast_v1_SessionReply>;
  
}

export interface SessionDefinition extends grpc.ServiceDefinition {
  Open: MethodDefinition<_holdfast_v1_SessionFrame, _holdfast_v1_SessionReply, _holdfast_v1_SessionFrame__Output, _holdfast_v1_SessionReply__Output>
}
