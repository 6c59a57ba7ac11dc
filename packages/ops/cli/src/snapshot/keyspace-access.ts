import { findScope, type Scope } from "@holdfast/client";
import { endpointsOf, type GlobalOptions, timeoutOf } from "../global-options.ts";
import type { Terminal } from "../terminal.ts";

export interface ScopeOptions extends GlobalOptions {
  /** Where the user chose the keyspace, also if it is `default`. */
  readonly keyspaceFrom?: "option" | "environment" | undefined;
}

/** Returns what a command covers in the running cluster. */
export function queryScope(terminal: Terminal, options: ScopeOptions): Promise<Scope> {
  const keyspace = options.keyspace ?? (options.keyspaceFrom && "default");
  return findScope(endpointsOf(options, terminal), timeoutOf(options), { keyspace });
}
