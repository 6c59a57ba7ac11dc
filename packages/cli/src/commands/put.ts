import { EXIT } from "../exit-codes.ts";
import { type GlobalOptions, wholeNumber } from "../global-options.ts";
import { entryLines } from "../output/entries.ts";
import { putJson } from "../output/etcd-json.ts";
import { readAll, type Terminal, write } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";
import { withStore } from "../with-client.ts";
import { leaseId, TTL_SECONDS_MAX } from "./lease.ts";

/** etcd's size limit of a request, in bytes. Nodes refuse larger ones. */
const VALUE_BYTES_MAX = 1536 * 1024;

export interface PutOptions extends GlobalOptions {
  readonly prevKv?: boolean | undefined;
  readonly ttl?: string | undefined;
  readonly lease?: string | undefined;
}

/** Writes a key. Reads the value `-` from standard input. */
export async function put(
  terminal: Terminal,
  key: string,
  value: string,
  options: PutOptions,
): Promise<number> {
  if (key === "") throw new UsageError("a key must not be empty");
  const bytes = value === "-" ? await readAll(terminal.input, VALUE_BYTES_MAX) : value;
  const previous = options.prevKv ?? false;
  const { ttl, lease } = options;
  const lifetime =
    ttl === undefined
      ? { lease: lease === undefined ? 0n : leaseId(lease) }
      : { ttlSeconds: wholeNumber("--ttl", ttl, 1, TTL_SECONDS_MAX) };

  const answer = await withStore(terminal, options, (store) =>
    store.put(key, bytes, { previous, ...lifetime }),
  );

  const replaced = answer.previous === undefined ? [] : [answer.previous];
  const text =
    options.output === "json"
      ? `${JSON.stringify(putJson(answer))}\n`
      : `OK, revision ${answer.revision}\n${entryLines(replaced, { keysOnly: false })}`;
  await write(terminal.out, text);
  return EXIT.ok;
}
