import { type ChildProcessByStdio, execFile, spawn } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Readable, Writable } from "node:stream";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { temporaryDirectory } from "@holdfast/testkit";
import type { LoadReport } from "./overload/find-peak.ts";

const GO_MODULE = fileURLToPath(new URL("./overload/clients/", import.meta.url));
export const THIS_CHECKOUT: string = fileURLToPath(new URL("../..", import.meta.url));

/** The number of keys that requests choose from, by default. */
const KEYS_DEFAULT = 10_000;
const VALUE_BYTES_DEFAULT = 256;
const DEADLINE_SECONDS_DEFAULT = 10;

/**
 * A program that stays connected to a store. It reads one load from each line of its input, and
 * prints a report for each.
 */
export class LoadProcess implements Disposable {
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #reports: AsyncIterator<string>;

  constructor(program: string, args: readonly string[]) {
    this.#child = spawn(program, args, { stdio: ["pipe", "pipe", "inherit"] });
    // If the program has ended, `run` reports that.
    this.#child.stdin.on("error", () => undefined);
    this.#reports = createInterface({ input: this.#child.stdout })[Symbol.asyncIterator]();
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /**
   * Runs a load such as `put:32`, and waits for the responses to all its requests.
   *
   * @throws Error if the program has ended. It prints the reason to standard error.
   */
  async run(load: string, seconds = 0): Promise<LoadReport> {
    this.#child.stdin.write(`${load} ${seconds}\n`);
    const { done, value } = await this.#reports.next();
    if (done) throw new Error(`the load program ended without a report for ${load}`);
    return JSON.parse(value);
  }

  [Symbol.dispose](): void {
    this.#child.kill("SIGKILL");
  }
}

interface Reachable {
  readonly endpoints: readonly string[];
  /** A directory with `ca.pem`, `cert.pem` and `key.pem`. Default: no TLS. */
  readonly certificates?: string | undefined;
  /** The password of `root`. Default: the clients do not log in. */
  readonly password?: string | undefined;
}

export interface Data {
  /** Default: the client chooses none. */
  readonly keyspace?: string;
  readonly keys?: number | undefined;
  readonly valueBytes?: number | undefined;
  /** Chooses one of the `shapes` in `overload/clients/objects.go`. Any number from 0 on. */
  readonly shape?: number;
  /** The size of each object, instead of that of the shape. */
  readonly objectBytes?: number;
  /** Whether small puts write random bytes. Objects and large values always have them. */
  readonly isRandom?: boolean;
  /** Like `isRandom`, but the second half of each value can be compressed. */
  readonly isHalfRandom?: boolean;
  /** How long a client waits for a response. Default: 10. */
  readonly deadlineSeconds?: number;
}

export interface GoProgram extends AsyncDisposable {
  readonly path: string;
  connect(store: Reachable, data?: Data): LoadProcess;
  /** Starts the relay for a `network` of `overload/clients/relay.go`. */
  relay(network: object): Promise<Disposable>;
  /** Runs one load in a new process. */
  load(store: Reachable, load: string, options?: Data & { seconds?: number }): Promise<LoadReport>;
}

/** Builds the program that loads a store with etcd's Go client. */
export async function goProgram(): Promise<GoProgram> {
  const directory = await temporaryDirectory();
  const path = join(directory.path, "clients");
  await promisify(execFile)("go", ["build", "-mod=readonly", "-o", path, "."], { cwd: GO_MODULE });
  const connect: GoProgram["connect"] = (
    { endpoints, certificates = "", password = "" },
    data = {},
  ) =>
    new LoadProcess(path, [
      `-endpoints=${endpoints.join(",")}`,
      `-keys=${data.keys ?? KEYS_DEFAULT}`,
      `-value=${data.valueBytes ?? VALUE_BYTES_DEFAULT}`,
      `-shape=${data.shape ?? 0}`,
      `-object=${data.objectBytes ?? 0}`,
      `-keyspace=${data.keyspace ?? ""}`,
      `-tls=${certificates}`,
      `-password=${password}`,
      `-random=${data.isRandom ?? false}`,
      `-half-random=${data.isHalfRandom ?? false}`,
      `-deadline=${data.deadlineSeconds ?? DEADLINE_SECONDS_DEFAULT}s`,
      "-runs=-",
    ]);
  return {
    path,
    connect,
    relay: async (network) => {
      const relay = new LoadProcess(path, [`-relay=${JSON.stringify(network)}`]);
      await relay.run("relay");
      return relay;
    },
    load: async (store, load, options = {}) => {
      using clients = connect(store, options);
      return await clients.run(load, options.seconds);
    },
    [Symbol.asyncDispose]: () => directory.remove(),
  };
}

/** Starts the program that loads Holdfast with the SDK of a built checkout. */
export function connectSdk({ endpoints }: Reachable, checkout = THIS_CHECKOUT): LoadProcess {
  const program = join(checkout, "test/performance/sdk-load.mjs");
  return new LoadProcess(process.execPath, [program, endpoints.join(",")]);
}
