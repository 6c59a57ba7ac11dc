import type { ByteString, LogIndex, Steps, Term } from "@holdfast/base";
import type {
  AlarmKind,
  AlarmOperation,
  ApplyFailure,
  AuthChange,
  Operation,
  OperationResult,
  SessionExpireOperation,
} from "@holdfast/protocol/commands";
import type { RevisionWriter } from "./apply/revision-writer.ts";
import type { Access } from "./auth/access.ts";

/** What one kind of operation needs from the state, and what it does to the state. */
export interface OperationRules<Kind extends Operation["kind"]> extends Needs<OperationOf<Kind>> {
  /** Whether nodes also propose the operation themselves. It is then permitted without a user. */
  needsNoUser(operation: OperationOf<Kind>): boolean;
  /**
   * Must be a generator if it reads rows or takes long. It returns `writer.failed(…)` to reject
   * the operation, because an exception stops every member.
   */
  apply(operation: OperationOf<Kind>, context: ApplyContext): Outcome<Kind> | Steps<Outcome<Kind>>;
}

/** The rules that a transaction combines from the operations of its branches. */
export interface Needs<Request> {
  /** Adds the keys to load: all that `apply` passes to the writer, apart from those it scans. */
  keys(operation: Request, keys: Set<ByteString>): void;
  /** Adds what the operation reads and writes, for permissions and the audit log. */
  access(operation: Request, access: Access): void;
  /** As in etcd, `corrupt` rejects changes of keys and leases, and `nospace` rejects new data. */
  rejectedBy(operation: Request): readonly AlarmKind[];
}

type OperationOf<Kind> = Extract<Operation, { readonly kind: Kind }>;
type Outcome<Kind> = Extract<OperationResult, { readonly kind: Kind | "failed" }>;

/**
 * The state that an operation may use. It has no clock, no chance and no settings, because all
 * members must reach the same state. The tables import the rules, so their types are repeated here.
 */
export interface ApplyContext {
  readonly writer: RevisionWriter;
  readonly entry: { readonly index: LogIndex; readonly term: Term };
  /** The session of the operation's batch. */
  readonly session: ByteString;
  readonly sessions: { expire(operation: SessionExpireOperation, caller: ByteString): Steps<void> };
  readonly alarms: {
    apply(operation: AlarmOperation): boolean | ApplyFailure;
    rejection(operation: Operation): ApplyFailure | undefined;
  };
  readonly auth: { apply(change: AuthChange): ApplyFailure | undefined };
}

/** For `keys` or `access` of an operation that needs none. */
export function none(): void {}

/** For `access` of an operation that needs the role `root`. */
export function rootOnly(_: unknown, access: Access): void {
  access.isRootOnly = true;
}
