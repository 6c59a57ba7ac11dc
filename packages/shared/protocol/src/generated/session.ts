import type * as grpc from '@grpc/grpc-js';
import type { MessageTypeDefinition } from '@grpc/proto-loader';

import type { SessionClient as _holdfast_v1_SessionClient, SessionDefinition as _holdfast_v1_SessionDefinition } from './holdfast/v1/Session.ts';
import type { SessionEnd as _holdfast_v1_SessionEnd, SessionEnd__Output as _holdfast_v1_SessionEnd__Output } from './holdfast/v1/SessionEnd.ts';
import type { SessionFailure as _holdfast_v1_SessionFailure, SessionFailure__Output as _holdfast_v1_SessionFailure__Output } from './holdfast/v1/SessionFailure.ts';
import type { SessionFrame as _holdfast_v1_SessionFrame, SessionFrame__Output as _holdfast_v1_SessionFrame__Output } from './holdfast/v1/SessionFrame.ts';
import type { SessionReadResults as _holdfast_v1_SessionReadResults, SessionReadResults__Output as _holdfast_v1_SessionReadResults__Output } from './holdfast/v1/SessionReadResults.ts';
import type { SessionReply as _holdfast_v1_SessionReply, SessionReply__Output as _holdfast_v1_SessionReply__Output } from './holdfast/v1/SessionReply.ts';
import type { SessionRequest as _holdfast_v1_SessionRequest, SessionRequest__Output as _holdfast_v1_SessionRequest__Output } from './holdfast/v1/SessionRequest.ts';
import type { SessionResults as _holdfast_v1_SessionResults, SessionResults__Output as _holdfast_v1_SessionResults__Output } from './holdfast/v1/SessionResults.ts';
import type { SessionStart as _holdfast_v1_SessionStart, SessionStart__Output as _holdfast_v1_SessionStart__Output } from './holdfast/v1/SessionStart.ts';
import type { SessionStarted as _holdfast_v1_SessionStarted, SessionStarted__Output as _holdfast_v1_SessionStarted__Output } from './holdfast/v1/SessionStarted.ts';

type SubtypeConstructor<Constructor extends new (...args: any) => any, Subtype> = {
  new(...args: ConstructorParameters<Constructor>): Subtype;
};

export interface ProtoGrpcType {
  holdfast: {
    v1: {
      /**
       * The protocol of the TypeScript SDK: one stream, whose messages each have all requests of one iteration
       * of the client's event loop. The cluster applies each write once, identified by its session and sequence number.
       * 
       * Each stream serves one session, but the node accepts the stream before the session exists. The client
       * opens the session with its first batch, which has sequence number 1 and contains only session-open. It
       * sends other batches only after the result of the first. Like every batch, the first may be sent again
       * unchanged, on this stream or another, and still opens only one session. A client that only reads needs no session.
       */
      Session: SubtypeConstructor<typeof grpc.Client, _holdfast_v1_SessionClient> & { service: _holdfast_v1_SessionDefinition }
      SessionEnd: MessageTypeDefinition<_holdfast_v1_SessionEnd, _holdfast_v1_SessionEnd__Output>
      SessionFailure: MessageTypeDefinition<_holdfast_v1_SessionFailure, _holdfast_v1_SessionFailure__Output>
      SessionFrame: MessageTypeDefinition<_holdfast_v1_SessionFrame, _holdfast_v1_SessionFrame__Output>
      SessionReadResults: MessageTypeDefinition<_holdfast_v1_SessionReadResults, _holdfast_v1_SessionReadResults__Output>
      SessionReply: MessageTypeDefinition<_holdfast_v1_SessionReply, _holdfast_v1_SessionReply__Output>
      SessionRequest: MessageTypeDefinition<_holdfast_v1_SessionRequest, _holdfast_v1_SessionRequest__Output>
      SessionResults: MessageTypeDefinition<_holdfast_v1_SessionResults, _holdfast_v1_SessionResults__Output>
      SessionStart: MessageTypeDefinition<_holdfast_v1_SessionStart, _holdfast_v1_SessionStart__Output>
      SessionStarted: MessageTypeDefinition<_holdfast_v1_SessionStarted, _holdfast_v1_SessionStarted__Output>
    }
  }
}

