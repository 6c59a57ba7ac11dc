import type {
  AddResponse,
  AppendResponse,
  DeleteResponse,
  PutResponse,
  RangeResponse,
  TxnResponse,
} from "./operation-response.ts";
import type { TxnRequest, TxnRequestOperation } from "./operations.ts";

/** The response to each kind of operation in a `txn`. */
export interface ResponseByKind {
  readonly put: PutResponse;
  readonly add: AddResponse;
  readonly append: AppendResponse;
  readonly delete: DeleteResponse;
  readonly get: RangeResponse;
  readonly range: RangeResponse;
  readonly txn: TxnResponse;
}

/** The operations of a branch. */
export type Branch = readonly TxnRequestOperation[];

/**
 * Inferring the operations would turn off the check for misspelt fields, and widen the `kind` in
 * the result of `map`. Each intersection prevents that. A variable of one array type is inferred
 * through the other one.
 */
export type Checked<Operations extends Branch> =
  (Operations & TxnRequestOperation[]) | (Operations & NoInfer<Branch>);

/** The responses to the operations of a branch, by position. */
export type AnswersOf<Operations extends Branch> = {
  readonly [At in keyof Operations]: ResponseByKind[Operations[At]["kind"]];
};

/** A {@link TxnRequest} whose operations are known. */
export interface TypedTxnRequest<Then extends Branch, Else extends Branch>
  extends Pick<TxnRequest, "compare"> {
  readonly then?: Checked<Then> | undefined;
  readonly else?: Checked<Else> | undefined;
}

/** A {@link TxnResponse} whose `succeeded` selects the types of `answers`. */
export type TypedTxnResponse<Then extends Branch, Else extends Branch> = Pick<
  TxnResponse,
  "kind" | "revision"
> &
  (
    | { readonly succeeded: true; readonly answers: AnswersOf<Then> }
    | { readonly succeeded: false; readonly answers: AnswersOf<Else> }
  );
