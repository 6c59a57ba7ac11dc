import { assert } from "@holdfast/base";
import {
  checkSums,
  decodeTxnCall,
  encodeTxnReply,
  statusOfBounds,
  statusOfResult,
  type TxnCallHandlers,
} from "@holdfast/protocol";
import type { ClientServices } from "../../client-services.ts";
import type { Methods } from "../counted-methods.ts";
import { unaryCall } from "../unary-call.ts";

/** holdfast.v1.KV. */
export function txnCallHandlers({ executor }: ClientServices): Methods<TxnCallHandlers> {
  return {
    Txn: unaryCall({
      serve: async (request, context) => {
        const txn = decodeTxnCall(request);
        if (executor.rejectionOf(txn) === undefined) checkSums(txn);
        return { txn, result: await executor.run(txn, context) };
      },
      rejection: ({ txn, result }) =>
        (result.kind === "failed" ? statusOfBounds(result, txn) : undefined) ??
        statusOfResult(result),
      encode: ({ txn, result }) => {
        assert(result.kind === "txn", "the result of a transaction is a transaction");
        return encodeTxnReply(txn, result);
      },
    }),
  };
}
