import {
  isQueueName,
  JOB_DEFAULTS,
  JOB_FIELD_BYTES_MAX,
  JOB_MS_MAX,
  type JobAddOperation,
  QUEUE_NAME_BYTES_MAX,
} from "@holdfast/protocol/commands";
import { emptyBytes, type Random } from "@holdfast/protocol/runtime";
import type { StandardSchemaV1 } from "@standard-schema/spec";
import { type Fields, POSITIVE, type Rule, rule } from "../base/fields.ts";
import { invalidArgument } from "../base/request-error.ts";
import type { KeyPrefix } from "../calls/key-prefix.ts";
import { toBytes } from "../calls/key-selector.ts";
import { isSchema, ValueCodec } from "../collections/value-codec.ts";
import type { Connection } from "../connection/connection.ts";

/** How a job is added. */
export interface JobSettings {
  /**
   * Suppresses a duplicate: no job is added while another of the queue has this id, or for
   * `idTtlSeconds` after that one has finished. At most 255 bytes.
   *
   * @default a random id
   */
  readonly id?: string | undefined;
  /**
   * How long `id` suppresses duplicates after the job has finished.
   *
   * @default 86400 (a day)
   */
  readonly idTtlSeconds?: number | undefined;
  /**
   * The jobs of a group run one at a time, in the order in which they became ready. At most 255
   * bytes.
   */
  readonly group?: string | undefined;
  /**
   * The job becomes ready this long after its commit, by the cluster's clock.
   *
   * @default 0
   */
  readonly delayMs?: number | undefined;
}

export interface AddedJob {
  readonly id: string;
  /** False if the `id` has suppressed this job as a duplicate. */
  readonly isNew: boolean;
}

/** UTF-8 has at most this many bytes for each unit of a string. */
const UTF8_BYTES_MAX = 3;
/** A random id has 96 bits. */
const idWords = new Uint32Array(3);
const idBytes = new Uint8Array(idWords.buffer);
const NO_BYTES: Uint8Array = emptyBytes();

export const JOB_FIELD: Rule = rule(
  `a string of 1 to ${JOB_FIELD_BYTES_MAX} bytes`,
  (value) =>
    typeof value === "string" &&
    value !== "" &&
    (value.length * UTF8_BYTES_MAX <= JOB_FIELD_BYTES_MAX ||
      toBytes(value).length <= JOB_FIELD_BYTES_MAX),
);

export const JOB_MS: Rule = rule(
  `a number from 0 to ${JOB_MS_MAX} (ten years)`,
  (value) => typeof value === "number" && value >= 0 && value <= JOB_MS_MAX,
);

export const JOB_SETTINGS_FIELDS: Fields<JobSettings> = {
  id: JOB_FIELD,
  idTtlSeconds: rule(
    `an integer from 1 to ${JOB_MS_MAX / 1000} (ten years)`,
    (value) => POSITIVE.accepts(value) && (value as number) <= JOB_MS_MAX / 1000,
  ),
  group: JOB_FIELD,
  delayMs: JOB_MS,
};

/** Translates between the jobs of a queue and the operations of the store. */
export class JobFormat<Input, Output> {
  readonly name: string;
  /** With the prefix of its namespace. */
  readonly wholeName: Uint8Array;
  readonly #payloads: ValueCodec<Input, Output>;

  constructor(
    name: string,
    schema: StandardSchemaV1<Input, Output> | undefined,
    prefix: KeyPrefix | undefined,
  ) {
    if (typeof name !== "string" || name === "" || !isSchema(schema))
      throw invalidArgument(
        "a queue requires a name and an optional Standard Schema, such as a zod or valibot schema",
      );
    this.name = name;
    this.wholeName = Uint8Array.from(prefix?.key(toBytes(name)) ?? toBytes(name));
    if (!isQueueName(this.wholeName))
      throw invalidArgument(
        `a queue's name must have at most ${QUEUE_NAME_BYTES_MAX} bytes, including the prefix of its namespace`,
      );
    this.#payloads = new ValueCodec(schema);
  }

  /**
   * Returns the id of a new job at once, and its operation when the schema has accepted it.
   *
   * @throws InvalidValueError in the promise
   */
  encode(
    payload: Input,
    { id, idTtlSeconds, group, delayMs = 0 }: JobSettings,
    connection: Connection,
  ): { readonly id: string; readonly operation: Promise<JobAddOperation> } {
    if (id === undefined && idTtlSeconds !== undefined)
      throw invalidArgument("idTtlSeconds requires an id");
    const ownId = id ?? randomId(connection.deps.random);
    const [ownIdBytes, groupBytes] = [toBytes(ownId), optionalBytes(group)];
    const trace = optionalBytes(connection.tracer?.parent());
    const operation = this.#payloads.encode(this.name, payload).then(
      (json): JobAddOperation => ({
        kind: "job-add",
        queue: this.wholeName,
        payload: toBytes(json),
        id: ownIdBytes,
        idTtlSeconds: id === undefined ? 0 : (idTtlSeconds ?? JOB_DEFAULTS.idTtlSeconds),
        group: groupBytes,
        delayMs: Math.ceil(delayMs),
        trace,
      }),
    );
    return { id: ownId, operation };
  }

  /** @throws InvalidValueError */
  decode(payload: Uint8Array): Promise<Output> {
    return this.#payloads.decode({ key: this.name, value: payload });
  }
}

function randomId(random: Random): string {
  for (let at = 0; at < idWords.length; at++) idWords[at] = random.uint32();
  return idBytes.toHex();
}

function optionalBytes(text: string | undefined): Uint8Array {
  return text === undefined ? NO_BYTES : toBytes(text);
}
