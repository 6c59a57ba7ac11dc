import type { Revision } from "@holdfast/protocol/runtime";
import type { AppendResponse } from "../keys/operation-response.ts";
import { invalidArgument, type RequestError } from "../request-error.ts";

/** The response to an append in a transaction function. The commit fills it in. */
export class PendingAppend implements AppendResponse {
  readonly kind = "append";
  #outcome: AppendResponse | RequestError | undefined;

  get key(): string {
    return this.#response.key;
  }

  get keyBytes(): Uint8Array {
    return this.#response.keyBytes;
  }

  get revision(): Revision {
    return this.#response.revision;
  }

  settle(outcome: AppendResponse | RequestError): void {
    this.#outcome = outcome;
  }

  get #response(): AppendResponse {
    if (this.#outcome !== undefined && "kind" in this.#outcome) return this.#outcome;
    throw (
      this.#outcome ??
      invalidArgument(
        "an appended key does not exist before its commit; return the result of tx.append from the function, and read its key afterwards",
      )
    );
  }
}
