import { readFile, rm } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { inspect } from "node:util";
import { PLATFORM, repositoryUrl, UnsupportedPlatformError } from "@holdfast/base/node";
import {
  AdminEndpoint,
  type EndpointStatus,
  EtcdEndpoint,
  type NodeDescription,
  type NodeRequest,
  requestMetrics,
  requestNode,
  withDescription,
} from "@holdfast/client";
import type { Faults, NodeConfig } from "@holdfast/config";
import type { Cleaner } from "./cleaner.ts";
import { eventually } from "./eventually.ts";
import { type Launch, Subprocess } from "./subprocess.ts";

/** How a process exited. */
export interface ExitStatus {
  readonly code: number | undefined;
  readonly signal: string | undefined;
}

/** Where a node runs: for example in another network, or with another clock. */
export interface NodeHost {
  /** The address at which the node listens and this process reaches it. */
  readonly ip: string;
  /** A command prefix that runs the node there with `exec`, so that signals reach the node. */
  readonly enter: readonly string[];
}

/** This machine. */
export const LOOPBACK_HOST: NodeHost = { ip: "127.0.0.1", enter: [] };

export interface NodeProcessOptions {
  /** The cluster file. */
  readonly configPath: string;
  /** Each start appends the output to this file. */
  readonly logPath: string;
  readonly nodeFlags?: readonly string[] | undefined;
  /** The Node.js program. Default: that of this process. */
  readonly program?: string | undefined;
  /** See {@link NodeHost.enter}. */
  readonly enter?: readonly string[] | undefined;
  /** Starts the node with `--enable-faults`. */
  readonly enableFaults?: boolean | undefined;
  /** The path of an application that runs in place of `holdfast serve`. */
  readonly app?: string | undefined;
  /** Describes another program that runs in place of `holdfast serve`. */
  readonly launch?: (() => Launch) | undefined;
  readonly cleaner: Cleaner;
}

const COMMAND_PATH = fileURLToPath(repositoryUrl("packages/holdfast/bin/holdfast.mjs"));
/** Long enough for busy machines. */
const REQUEST_MS = 10_000;
const LOGGED_MS = 40_000;
const LIBUV_THREADS = "8";

/** The fields of a line in the log of a node. */
export type LogLine = Readonly<Record<string, unknown>>;

/** One node's process. Tests kill, pause, stop and restart it. */
export class NodeProcess {
  readonly id: string;
  /** `host:port` for clients. */
  readonly client: string;
  readonly peer: string;
  readonly data: string;
  readonly zone: string | undefined;
  readonly #options: NodeProcessOptions;
  /** The `holdfast` command for the next start. Default: this build's. */
  command: string = COMMAND_PATH;
  /** Further flags of `holdfast serve` for the next start. */
  flags: readonly string[] = [];
  /** The current or last process. */
  #process: Subprocess | undefined;
  #isPaused = false;

  constructor({ id, client, peer, data, zone }: NodeConfig, options: NodeProcessOptions) {
    this.id = id;
    this.client = client;
    this.peer = peer;
    this.data = data;
    this.zone = zone;
    this.#options = options;
  }

  get pid(): number | undefined {
    return this.isRunning ? this.#process?.pid : undefined;
  }

  get isRunning(): boolean {
    return this.#process?.isRunning ?? false;
  }

  get isPaused(): boolean {
    return this.isRunning && this.#isPaused;
  }

  /** Starts the process unless it is running. Does not wait until it serves requests. */
  async start(): Promise<void> {
    if (this.isRunning) return;
    const { launch = () => this.#launchHoldfast(), enter = [], ...options } = this.#options;
    const { command, ...rest } = launch();
    const started = new Subprocess({
      ...rest,
      command: [...enter, ...command],
      name: `${this.id} at ${this.client}`,
      logPath: options.logPath,
      cleaner: options.cleaner,
      isHoldfast: this.#isHoldfast,
    });
    this.#process = started;
    this.#isPaused = false;
    // Otherwise the test of an application would show only that the cluster has no leader.
    void started.exited.then((code = 0) => {
      if (options.app === undefined || code === 0) return;
      const output = started.lastLines;
      process.stderr.write(`${this.id} exited with code ${code}. Its last output:\n${output}\n`);
    });
  }

  get #isHoldfast(): boolean {
    return this.#options.app === undefined && this.#options.launch === undefined;
  }

  #launchHoldfast(): Launch {
    const { program = process.execPath, nodeFlags = [], ...options } = this.#options;
    const { app, configPath, enableFaults } = options;
    const serve = [this.command, "serve", "--config", configPath, "--node", this.id];
    serve.push(...this.flags, ...(enableFaults ? ["--enable-faults"] : []));
    const args = app === undefined ? serve : [app, configPath, this.id];
    const faults = app !== undefined && enableFaults ? { HOLDFAST_ENABLE_FAULTS: "true" } : {};
    return {
      command: [program, ...nodeFlags, ...args],
      env: { ...faults, UV_THREADPOOL_SIZE: LIBUV_THREADS },
    };
  }

  /** Sends SIGKILL and waits for the exit. */
  async kill(): Promise<void> {
    await this.#process?.kill();
  }

  /** Sends SIGKILL without waiting. */
  killNow(): void {
    this.signal("SIGKILL");
  }

  /** Sends SIGSTOP. The connections stay open. @throws on Windows */
  pause(): void {
    this.signal("SIGSTOP");
  }

  /** Sends SIGCONT if the node is paused. */
  resume(): void {
    if (this.isPaused) this.signal("SIGCONT");
  }

  /** Stops the node gracefully, and waits for the exit. @throws for an `app` on Windows */
  async stop(): Promise<ExitStatus> {
    if (!PLATFORM.isPosix && !this.#isHoldfast)
      throw new UnsupportedPlatformError(
        "Windows cannot send SIGTERM to an application: use kill()",
      );
    this.signal("SIGTERM");
    return this.exited();
  }

  /** Waits for the exit of the current or last process. */
  async exited(): Promise<ExitStatus> {
    const last = this.#process;
    if (last === undefined) throw new Error(`${this.id} was never started`);
    return { code: await last.exited, signal: last.endedBy };
  }

  /** Deletes the data directory. The process must be stopped. */
  async wipe(): Promise<void> {
    if (this.isRunning)
      throw new Error(`${this.id} is still running: kill it before you wipe its directory`);
    await rm(this.data, { recursive: true, force: true });
  }

  /**
   * The node's output since its first start. A node writes its log in the background, so the line
   * about an event can appear after the event's effects. Use {@link untilLogged} to expect a line
   * from a running node.
   */
  async logs(): Promise<string> {
    return readFile(this.#options.logPath, "utf8").catch(() => "");
  }

  /**
   * The complete JSON lines of the log that have all these fields, such as
   * `{ code: "state-installed" }`. See {@link logs} for when they appear.
   */
  async logged(fields: LogLine = {}): Promise<LogLine[]> {
    const lines = (await this.logs()).split("\n").slice(0, -1);
    return lines.flatMap((line) => (hasFields(line, fields) ? [JSON.parse(line)] : []));
  }

  /**
   * Waits for a complete log line that has these fields, contains the text or matches the pattern,
   * and returns the first such line. Prefer fields: a release may reword any message.
   *
   * @throws Error if the log has no such line after 40 seconds.
   */
  async untilLogged(expected: LogLine | string | RegExp): Promise<string> {
    const matches = (line: string): boolean => {
      if (expected instanceof RegExp) return expected.test(line);
      return typeof expected === "string" ? line.includes(expected) : hasFields(line, expected);
    };
    return eventually(async () => (await this.logs()).split("\n").slice(0, -1).find(matches), {
      within: LOGGED_MS,
      what: `${inspect(expected)} in the log of ${this.id}`,
    });
  }

  /** Its status, which is `down` if it does not respond in time. */
  async status({
    timeoutMs = REQUEST_MS,
  }: {
    readonly timeoutMs?: number;
  } = {}): Promise<EndpointStatus> {
    const endpoint = new EtcdEndpoint(this.client);
    try {
      const status = await endpoint.status({ timeoutMs });
      if (status.kind === "down" || status.problems.length === 0) return status;
      // etcd's status has only the texts of the problems.
      return withDescription(status, await this.describe({ timeoutMs }).catch(() => undefined));
    } finally {
      endpoint.close();
    }
  }

  /** What it reports in addition to etcd's status, such as its warnings. */
  async describe({
    timeoutMs = REQUEST_MS,
  }: {
    readonly timeoutMs?: number;
  } = {}): Promise<NodeDescription> {
    using admin = new AdminEndpoint(this.client);
    return await admin.describe({ timeoutMs });
  }

  /** Its `/metrics` by name and labels. */
  async metrics(): Promise<ReadonlyMap<string, number>> {
    return requestMetrics(this.client, REQUEST_MS);
  }

  /** Replaces the node's injected faults. Requires `enableFaults`. */
  async injectFaults(faults: Faults): Promise<void> {
    await this.#requestFaults({ method: "PUT", body: JSON.stringify(faults) });
  }

  /** Clears the node's injected faults. */
  async endFaults(): Promise<void> {
    await this.#requestFaults({ method: "DELETE" });
  }

  async #requestFaults(request: Omit<NodeRequest, "timeoutMs">): Promise<void> {
    const timeoutMs = REQUEST_MS;
    const { status, text } = await requestNode(this.client, "/faults", { ...request, timeoutMs });
    if (status !== 200) throw new Error(`${this.id}: /faults responded with ${text}`);
  }

  signal(signal: NodeJS.Signals): void {
    this.#process?.signal(signal);
    if (signal === "SIGSTOP" || signal === "SIGCONT") this.#isPaused = signal === "SIGSTOP";
  }
}

function hasFields(line: string, fields: LogLine): boolean {
  try {
    const parsed: LogLine = JSON.parse(line);
    return Object.entries(fields).every(([name, value]) => parsed[name] === value);
  } catch {
    // Node.js and native code write their own warnings as plain text.
    return false;
  }
}
