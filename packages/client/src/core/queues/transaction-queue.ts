import { checkFields } from "../base/fields.ts";
import type { PrefixedKeys } from "../keys/prefixed-keys.ts";
import type { Attempt } from "../transactions/attempt.ts";
import {
  type AddedJob,
  JOB_SETTINGS_FIELDS,
  type JobFormat,
  type JobSettings,
} from "./job-format.ts";

/** A `Queue`. It is named by its methods, because that class imports `Transaction`. */
export interface QueueHandle<Input> {
  readonly add: (payload: Input) => Promise<AddedJob>;
  readonly work: unknown;
}

/** What a transaction needs to use an existing queue. */
export const QUEUE_HANDLES: WeakMap<
  object,
  { readonly keys: PrefixedKeys; readonly format: JobFormat<unknown, unknown> }
> = new WeakMap();

/** A {@link Queue} in a transaction. Its jobs exist if and only if the transaction commits. */
export class TransactionQueue<Input> {
  readonly #attempt: () => Attempt;
  readonly #format: JobFormat<Input, unknown>;

  /** @internal */
  constructor(attempt: () => Attempt, format: JobFormat<Input, unknown>) {
    this.#attempt = attempt;
    this.#format = format;
  }

  /**
   * Adds a job, as {@link Queue.add} does. It causes no conflict, and needs no `await`: an invalid
   * payload fails the transaction. A duplicate is left out, and the other writes still commit.
   * `isNew` can be read after the commit.
   */
  add(payload: Input, options: JobSettings = {}): AddedJob {
    checkFields("the job options in a transaction", options, JOB_SETTINGS_FIELDS);
    const attempt = this.#attempt();
    const { id, operation } = this.#format.encode(payload, options, attempt.root.connection);
    const isNew = attempt.jobs.add(operation);
    return {
      id,
      get isNew() {
        return isNew();
      },
    };
  }
}
