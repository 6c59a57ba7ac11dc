export { ByteTurns } from "./byte-turns.ts";
export {
  type CallConnection,
  type CallStatus,
  type Delivery,
  fullStatus,
  type ResponseWriter,
  StreamCall,
  StreamedResponse,
  UnaryCall,
} from "./calls.ts";
export { ClientConnection } from "./client-connection.ts";
export { excerpt, isMetadata } from "./client-text.ts";
export { ConnectionBudget, WORK_BYTES } from "./connection-budget.ts";
export {
  CONNECTION_DEFAULTS,
  type ConnectionOptions,
  type ErrorLog,
  NEVER_OVERLOADED,
  type Overload,
  type SharedLimits,
  SOCKET_OPTIONS,
} from "./connection-options.ts";
export { type ClientSocket, describeConnection } from "./describe-connection.ts";
export { GrpcServer, type GrpcServerOptions } from "./grpc-server.ts";
export { encodeMessage } from "./grpc-stream.ts";
export { LargeRequests } from "./large-requests.ts";
export { MemoryLimit } from "./memory-limit.ts";
export { MessageError, MessageReader, PREFIX_BYTES } from "./message-reader.ts";
export type { CallEvents } from "./outgoing-call.ts";
export {
  type OpenCall,
  OutgoingConnection,
  type OutgoingOptions,
  type RelayedCall,
} from "./outgoing-connection.ts";
export {
  ALLOW_ALL,
  type Authorization,
  type AuthorizedCall,
  type HandlerWrapper,
  type LogIns,
  type ServedMethod,
  ServedMethods,
} from "./served-methods.ts";
