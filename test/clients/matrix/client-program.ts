import { Subprocess } from "@holdfast/testkit";
import type { ClientLog } from "./client-log.ts";
import { type Library, PROGRAMS } from "./libraries.ts";

/** One process with all clients of a library in a cell, for both stores. */
export class ClientProgram implements AsyncDisposable {
  readonly #process: Subprocess;
  readonly #logs: ReadonlyMap<string, ClientLog>;
  #charactersRead = 0;

  /** @param clients Each client's log, and its endpoints. */
  constructor(
    library: Library,
    clients: readonly (readonly [ClientLog, readonly string[]])[],
    { ttlSeconds, checkout }: { readonly ttlSeconds: number; readonly checkout: string },
  ) {
    const args = clients.map(([{ id }, endpoints]) => `${id}=${endpoints.join(",")}`);
    this.#logs = new Map(clients.map(([log]) => [log.id, log]));
    this.#process = new Subprocess({
      name: library.name,
      command: [...library.run, String(ttlSeconds), ...args],
      cwd: PROGRAMS,
      // gRPC libraries would send calls to the private network through the machine's proxy.
      env: { MATRIX_CHECKOUT: checkout, no_proxy: "*", NO_PROXY: "*" },
    });
  }

  get output(): string {
    return this.#process.stdout + this.#process.stderr;
  }

  /**
   * Adds the new lines to the logs.
   *
   * @throws Error if the program has exited, because its clients would look like victims of the
   * fault.
   */
  read(): void {
    const { stdout, isRunning, name, lastLines } = this.#process;
    if (!isRunning) throw new Error(`the program of ${name} exited\n${lastLines}`);
    const end = stdout.lastIndexOf("\n") + 1;
    for (const line of stdout.slice(this.#charactersRead, end).split("\n")) {
      const [at, id = "", work = "", kind = "", ...detail] = line.split(" ");
      this.#logs.get(id)?.add(work, { at: Number(at), kind, detail: detail.join(" ") });
    }
    this.#charactersRead = end;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#process.kill();
  }
}
