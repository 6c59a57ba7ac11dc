import { loadClusterConfig } from "@holdfast/config";
import { createMissing, unusableCertificates } from "../../certificates/create-missing.ts";
import { EXIT } from "../../exit-codes.ts";
import { type GlobalOptions, wholeNumber } from "../../global-options.ts";
import { type Terminal, write } from "../../terminal.ts";
import { UsageError } from "../../usage-error.ts";

export interface CertOptions extends GlobalOptions {
  readonly client?: readonly string[] | undefined;
  readonly days: string;
}

const DAYS_MAX = 3650;

/** Creates the certificates that a cluster file names. */
export async function cert(
  terminal: Terminal,
  file: string,
  options: CertOptions,
): Promise<number> {
  const days = wholeNumber("--days", options.days, 1, DAYS_MAX);
  const config = await loadClusterConfig(file);
  if (config.tls.client === undefined && config.tls.peer === undefined) {
    throw new UsageError(
      `${file} sets neither tls.client nor tls.peer, so it references no certificates`,
    );
  }
  for (const problem of unusableCertificates(config))
    await write(terminal.err, `warning: ${problem}\n`);
  const created = await createMissing(config, { clients: options.client ?? [], days });
  const lines = created.map((path) => `created ${path}\n`);
  await write(terminal.out, lines.length === 0 ? "all certificates exist\n" : lines.join(""));
  return EXIT.ok;
}
