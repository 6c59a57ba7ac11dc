// The client without gRPC, for use with another transport.

export { saveFile } from "../snapshot-writer.ts";
export {
  CLIENT_FIELDS,
  type ClientOptions,
  startClient,
  type Transports,
} from "../start-client.ts";
export { AddressBook } from "./address-book.ts";
export { TIMEOUT_MS_MAX } from "./call.ts";
export { isLocalClaimId } from "./claims/claim-key.ts";
export type { Lock } from "./claims/lock.ts";
export { CLIENT_LIMITS, type ClientLimits } from "./client-limits.ts";
export type { ClusterMember } from "./cluster-admin.ts";
export { Entry } from "./entry.ts";
export type { ErrorCode } from "./error-codes.ts";
export { BOOLEAN, checkFields, isRecord, rule } from "./fields.ts";
export { Holdfast } from "./holdfast.ts";
export type { KeyspaceDescription } from "./keyspaces.ts";
export {
  describeStep,
  type MemberState,
  type MemberStep,
  nextMemberStep,
  planMembers,
  takeMemberStep,
  type WantedNode,
} from "./member-plan.ts";
export type { Namespace } from "./namespace.ts";
export type { TxnRequestOperation } from "./operations.ts";
export { abortedError, invalidArgument, RequestError } from "./request-error.ts";
export { SessionClient } from "./session-client.ts";
export type {
  RequestFrame,
  SessionFrame,
  SessionReply,
  SessionStream,
  SessionStreamHandlers,
  SessionTransport,
  StartFrame,
} from "./session-transport.ts";
export type { Transaction } from "./transactions/transaction.ts";
export { within } from "./waiting.ts";
export type { Mirror } from "./watch/mirror.ts";
export type { Change } from "./watch/watch.ts";
export { CompactedError, Watch } from "./watch/watch.ts";
export type {
  OpenWatch,
  ReportedChange,
  WatchListener,
  WatchRequest,
  WatchTransport,
} from "./watch/watch-transport.ts";
