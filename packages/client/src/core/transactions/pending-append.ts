import { invalidArgument, RequestError } from "../base/request-error.ts";
import type { AppendResponse } from "../calls/operation-response.ts";

const FIELDS = ["revision", "key", "keyBytes"] as const;

/** An append in a transaction function. The commit fills in its response. */
export class PendingAppend {
  /** Its fields are enumerable, so that a copy or JSON cannot omit them silently. */
  readonly response: AppendResponse = { kind: "put", previous: undefined } as AppendResponse;

  constructor() {
    this.#withhold(() =>
      invalidArgument(
        "an appended key does not exist before its commit; return the result of tx.append from the function, and read its key afterwards",
      ),
    );
  }

  settle(outcome: AppendResponse | RequestError): void {
    if (outcome instanceof RequestError) return this.#withhold(() => outcome);
    // Reading the `key` of a binary prefix would throw.
    Object.defineProperties(this.response, Object.getOwnPropertyDescriptors(outcome));
  }

  #withhold(error: () => RequestError): void {
    const get = (): never => {
      throw error();
    };
    for (const field of FIELDS)
      Object.defineProperty(this.response, field, { get, enumerable: true, configurable: true });
  }
}
