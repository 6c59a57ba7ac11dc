import type { ClientLimits } from "../base/client-limits.ts";
import { closedError, invalidArgument, type RequestError } from "../base/request-error.ts";
import type { KeyPrefix } from "../calls/key-prefix.ts";
import type { KeySelector } from "../calls/key-selector.ts";
import type { Connection } from "../connection/connection.ts";
import type { SessionClient } from "../connection/session-client.ts";
import type { RunningFunction } from "../functions/running-function.ts";
import { type ChangeSink, Watch, type WatchOptions } from "./watch.ts";
import { WatchPool } from "./watch-pool.ts";
import type { WatchDeps } from "./watch-router.ts";

export interface Watching {
  readonly deps: WatchDeps;
  readonly limits: ClientLimits;
}

/** The open watches and mirrors of a client. */
export class ClientWatches {
  readonly mirrors: Set<{ close(): void }> = new Set();
  readonly #connection: Connection;
  readonly #session: SessionClient;
  readonly #watching: Watching | undefined;
  readonly #open = new Set<Watch>();
  /** The watches that only `close` can take a lock function out of, each with that function. */
  readonly #holderOf = new WeakMap<Watch, RunningFunction>();
  #pool: WatchPool | undefined;

  constructor(connection: Connection, session: SessionClient, watching: Watching | undefined) {
    this.#connection = connection;
    this.#session = session;
    this.#watching = watching;
  }

  open(
    keys: KeySelector,
    options: WatchOptions,
    prefix: KeyPrefix | undefined,
    sink?: ChangeSink,
  ): Watch {
    if (this.#watching === undefined) throw invalidArgument("this client has no watch transport");
    if (this.#connection.isClosed) throw closedError("not-applied");
    this.#session.wake();
    const { deps, limits } = this.#watching;
    this.#pool ??= new WatchPool(
      { ...deps, warn: this.#connection.deps.warn },
      { limits, session: this.#session, knownAddresses: () => this.#session.addresses },
    );
    const watch = new Watch(this.#pool, keys, {
      options,
      sink,
      prefix,
      closed: (ended) => void this.#open.delete(ended),
    });
    this.#open.add(watch);
    const holder = this.#connection.enclosing().findLast(({ isTransaction }) => !isTransaction);
    if (holder !== undefined && sink === undefined && options.signal === undefined)
      this.#holderOf.set(watch, holder);
    return watch;
  }

  fail(error: RequestError): void {
    for (const watch of [...this.#open]) watch.fail(error);
  }

  /**
   * Fails the watches of running lock functions. Their writes still work, so a function could
   * mistake a normal end for the change that it awaits.
   */
  failInHolders(): void {
    for (const watch of [...this.#open])
      if (this.#holderOf.get(watch)?.phase === "running") watch.fail(closedError("not-applied"));
  }

  close(): void {
    for (const mirror of [...this.mirrors]) mirror.close();
    for (const watch of [...this.#open]) watch.close();
    this.#watching?.deps.transport.close();
  }
}
