// The response type names of versions before 0.4.0.
import type {
  AddResponse,
  CompactResponse,
  DeleteResponse,
  PutResponse,
  RangeResponse,
  TxnBranchResponse,
  TxnResponse,
} from "./core/keys/operation-response.ts";

/** @deprecated Use {@link AddResponse}. */
export type AddAnswer = AddResponse;
/** @deprecated Use {@link CompactResponse}. */
export type CompactAnswer = CompactResponse;
/** @deprecated Use {@link DeleteResponse}. */
export type DeleteAnswer = DeleteResponse;
/** @deprecated Use {@link PutResponse}. */
export type PutAnswer = PutResponse;
/** @deprecated Use {@link RangeResponse}. */
export type RangeAnswer = RangeResponse;
/** @deprecated Use {@link TxnResponse}. */
export type TxnAnswer = TxnResponse;
/** @deprecated Use {@link TxnBranchResponse}. */
export type TxnBranchAnswer = TxnBranchResponse;
