import { readFileSync } from "node:fs";
import { messageOf } from "@holdfast/base";
import type { AccessOptions } from "@holdfast/client";
import { EXIT } from "../../exit-codes.ts";
import {
  endpointsOf,
  type GlobalOptions,
  splitUser,
  timeoutOf,
  withoutCredentials,
} from "../../global-options.ts";
import type { KeysAt } from "../../import/key-digest.ts";
import { type Confirmation, confirmAllKeys } from "../../key-arguments.ts";
import { type AnonymousOption, hasAuthentication, openClusterError } from "../../secured-data.ts";
import { promptPassword, type Terminal, write } from "../../terminal.ts";
import { UsageError } from "../../usage-error.ts";

export interface ImportOptions extends GlobalOptions, Confirmation, AnonymousOption {
  readonly prefix?: string | undefined;
  readonly follow?: boolean | undefined;
  readonly sourceUser?: string | undefined;
  readonly sourcePassword?: string | undefined;
  readonly sourceCacert?: string | undefined;
  readonly sourceCert?: string | undefined;
  readonly sourceKey?: string | undefined;
}

/** Copies the keys and leases of a running etcd into this cluster, and compares both. */
export async function importFrom(
  terminal: Terminal,
  source: string,
  options: ImportOptions,
): Promise<number> {
  const { prefix = "", follow = false } = options;
  confirmAllKeys(options.prefix, options, "import all keys");
  const addresses = sourceAddresses(source);
  const access = await sourceAccess(terminal, options);
  await checkProtection(terminal, options);
  // Loaded here, because other commands start faster without it.
  const { importKeys } = await import("../../import/import-keys.ts");
  await importKeys(terminal, {
    source: { addresses, access },
    target: { addresses: endpointsOf(options, terminal), timeoutMs: timeoutOf(options) },
    prefix,
    follow,
    copied: (keys) => write(terminal.out, copiedText(keys, options)),
  });
  return EXIT.ok;
}

/** @throws UsageError if the source needs a kind of credentials that this cluster does not */
async function checkProtection(terminal: Terminal, options: ImportOptions): Promise<void> {
  const { sourceUser, sourceCert, allowAnonymous } = options;
  const hasCertificate = Boolean(options.cert ?? terminal.env["HOLDFAST_CERT"]);
  const isStricter = sourceUser !== undefined || (sourceCert !== undefined && !hasCertificate);
  if (isStricter && allowAnonymous !== true && !(await hasAuthentication(terminal, options)))
    throw openClusterError("the source requires credentials");
}

function copiedText({ digest, revision }: KeysAt, { output }: GlobalOptions): string {
  const { keys, hash } = digest;
  if (output === "json") return `${JSON.stringify({ revision, keys, hash })}\n`;
  const count = keys === 1 ? "1 key" : `${keys} keys`;
  return `copied and verified ${count} at source revision ${revision}; hash of keys and values: ${hash.slice(0, 16)}\n`;
}

/** @throws UsageError if `source` is not etcd://HOST:PORT[,HOST:PORT...] */
function sourceAddresses(source: string): readonly string[] {
  const [, list] = /^etcd:\/\/([^/@]+)\/?$/.exec(source) ?? [];
  if (list !== undefined) return list.split(",");
  throw new UsageError(
    `the source must be etcd://HOST:PORT[,HOST:PORT...], found "${withoutCredentials(source)}"; for credentials, use --source-user; for a file, use holdfast kv import`,
  );
}

/** The environment and the global options are for the target. */
async function sourceAccess(terminal: Terminal, options: ImportOptions): Promise<AccessOptions> {
  const { sourceUser, sourcePassword, sourceCacert, sourceCert, sourceKey } = options;
  const hasTls = [sourceCacert, sourceCert, sourceKey].some((file) => file !== undefined);
  const tls = hasTls && {
    ca: readPem("--source-cacert", sourceCacert),
    cert: readPem("--source-cert", sourceCert),
    key: readPem("--source-key", sourceKey),
  };
  if (sourceUser === undefined) return { tls, keyspace: false, user: "" };
  const [user, afterColon] = splitUser(sourceUser);
  const given = sourcePassword ?? afterColon;
  const password = given ?? (await promptPassword(terminal, `Source password for ${user}`));
  return { tls, keyspace: false, user, password };
}

/** @throws UsageError */
function readPem(option: string, file: string | undefined): Uint8Array | undefined {
  if (file === undefined) return undefined;
  try {
    return readFileSync(file);
  } catch (error) {
    throw new UsageError(`${option}: ${messageOf(error)}`, { cause: error });
  }
}
