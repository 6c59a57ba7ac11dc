import { type ChildProcess, spawn } from "node:child_process";
import { backoffMs } from "@holdfast/base";
import { PLATFORM, requestStop, signalChild } from "@holdfast/base/node";
import type { NodeConfig, ProcessFault } from "@holdfast/config";
import type { NodeLog } from "./node-log.ts";

/** Messages from a node to the process that started it, over the IPC channel. */
export type NodeMessage =
  /** The node listens and has opened its state. A new node may not have joined the cluster yet. */
  | { readonly kind: "ready" }
  /** The node has failed and exits. */
  | { readonly kind: "failed"; readonly message: string }
  /** The current status, sent after the start and after each change. */
  | {
      readonly kind: "status";
      readonly role: string;
      readonly leader: string | undefined;
      readonly term: number;
      /** Why the node does not serve clients; `undefined` if it does. */
      readonly notServingReason: string | undefined;
    }
  /**
   * A client has asked this node for a fault of another node's process, or of its own; `undefined`
   * ends the fault.
   */
  | {
      readonly kind: "process-fault";
      readonly node: string;
      readonly fault: ProcessFault | undefined;
    };

/** The time between the stop request and SIGKILL, in ms. A stop may take three seconds in total. */
const KILL_AFTER_MS = 2500;

/** The command that starts a node. */
export interface Launch {
  readonly command: string;
  readonly argumentsOf: (nodeId: string) => readonly string[];
  readonly env: NodeJS.ProcessEnv;
}

export type NodeEvent =
  | NodeMessage
  | { readonly kind: "started"; readonly pid: number }
  /** The process has ended unexpectedly. The next one starts after `delayMs`. */
  | { readonly kind: "ended"; readonly how: string; readonly delayMs: number };

/**
 * Runs the process of one node and restarts it whenever it ends, until {@link stop} or
 * {@link kill}.
 *
 * The process has its own process group, so that a Ctrl-C in the terminal does not reach it. It
 * stops itself when the IPC channel closes, which means that the supervisor has ended
 * (decision 34).
 */
export class SupervisedNode {
  readonly config: NodeConfig;
  readonly #launch: Launch;
  readonly #log: NodeLog;
  readonly #onEvent: (event: NodeEvent) => void;
  readonly #backoff = new RestartBackoff();
  #child: ChildProcess | undefined;
  #ended: Promise<void> = Promise.resolve();
  #restart: NodeJS.Timeout | undefined;
  /** How long the process stays down after its end, if an injected fault has killed it. */
  #downForMs: number | undefined;
  #resume: NodeJS.Timeout | undefined;
  #stopping = false;

  constructor(
    config: NodeConfig,
    launch: Launch,
    log: NodeLog,
    onEvent: (event: NodeEvent) => void,
  ) {
    this.config = config;
    this.#launch = launch;
    this.#log = log;
    this.#onEvent = onEvent;
  }

  /** The id of the running process; `undefined` while none runs. */
  get pid(): number | undefined {
    return this.#child?.pid;
  }

  start(): void {
    const startedAt = performance.now();
    const { command, argumentsOf, env } = this.#launch;
    const child = spawn(command, argumentsOf(this.config.id), {
      detached: true,
      windowsHide: true,
      stdio: ["ignore", "pipe", "pipe", "ipc"],
      env,
    });
    this.#child = child;
    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding("utf8").on("data", (chunk: string) => this.#log.write(chunk));
    }
    child.on("message", (received) => {
      const message = toNodeMessage(received);
      if (message !== undefined) this.#onEvent(message);
    });
    // If the process cannot be started, "close" follows with a negative code. Below, `once` of
    // node:events would reject instead.
    child.on("error", () => {});
    this.#ended = new Promise((resolve) => {
      child.once("close", (code, signal) => {
        this.#child = undefined;
        if (!this.#stopping)
          this.#scheduleRestart(describeEnd(code, signal), performance.now() - startedAt);
        resolve();
      });
    });
    if (child.pid !== undefined) this.#onEvent({ kind: "started", pid: child.pid });
  }

  /**
   * Replaces the injected fault of the process. The process always continues by itself, so no fault
   * can be forgotten.
   */
  setFault(fault: ProcessFault | undefined): void {
    if (this.#stopping) return;
    this.#continue();
    if (fault?.state === "paused") {
      signalChild(this.#child, "SIGSTOP");
      this.#resume = setTimeout(() => this.#continue(), fault.forMs);
    } else if (this.#child === undefined) {
      clearTimeout(this.#restart);
      this.#restart = setTimeout(() => this.start(), fault?.forMs ?? 0);
    } else if (fault !== undefined) {
      this.#downForMs = fault.forMs;
      signalChild(this.#child, "SIGKILL");
    }
  }

  #continue(): void {
    clearTimeout(this.#resume);
    if (PLATFORM.isPosix) signalChild(this.#child, "SIGCONT");
  }

  /**
   * Requests a graceful stop, and sends SIGKILL after 2.5 s. Resolves when the process has ended.
   */
  async stop(): Promise<void> {
    this.#stopping = true;
    clearTimeout(this.#restart);
    this.#continue();
    const child = this.#child;
    if (child !== undefined) {
      requestStop(child);
      const kill = setTimeout(() => signalChild(child, "SIGKILL"), KILL_AFTER_MS);
      await this.#ended;
      clearTimeout(kill);
    }
    this.#log.close();
  }

  /** Kills the process and does not restart it. */
  kill(): void {
    this.#stopping = true;
    clearTimeout(this.#restart);
    signalChild(this.#child, "SIGKILL");
  }

  #scheduleRestart(how: string, ranForMs: number): void {
    const delayMs = this.#downForMs ?? this.#backoff.next(ranForMs);
    this.#downForMs = undefined;
    this.#onEvent({ kind: "ended", how, delayMs });
    this.#restart = setTimeout(() => this.start(), delayMs);
  }
}

function describeEnd(code: unknown, signal: unknown): string {
  if (typeof signal === "string") return `was killed by ${signal}`;
  if (typeof code === "number" && code < 0) return "could not be started";
  return `exited with code ${code}`;
}

/** Checks a received message. Returns `undefined` if it is unknown or malformed. */
export function toNodeMessage(received: unknown): NodeMessage | undefined {
  if (typeof received !== "object" || received === null || !("kind" in received)) return undefined;
  const { kind, message, role, leader, term, notServingReason, node, fault } = received as Readonly<
    Record<string, unknown>
  >;
  if (kind === "ready") return { kind };
  if (kind === "failed" && typeof message === "string") return { kind, message };
  // The node has checked the fault.
  if (kind === "process-fault" && typeof node === "string")
    return { kind, node, fault: fault as ProcessFault | undefined };
  if (kind !== "status" || typeof role !== "string" || typeof term !== "number") return undefined;
  return { kind, role, leader: textIn(leader), term, notServingReason: textIn(notServingReason) };
}

function textIn(value: unknown): string | undefined {
  return typeof value === "string" ? value : undefined;
}

const FIRST_DELAY_MS = 200;
const MAX_DELAY_MS = 10_000;
const RESET_AFTER_MS = 5_000;

/**
 * The delay before a restart: none at first, then 0.2 s, doubling up to 10 s. There is no delay
 * after a process has run for 5 s (decision 34).
 */
export class RestartBackoff {
  #failures = 0;

  /** Returns the delay before the next start, in ms. `ranForMs` is the duration of the last run. */
  next(ranForMs: number): number {
    if (ranForMs >= RESET_AFTER_MS) this.#failures = 0;
    const failures = this.#failures++;
    if (failures === 0) return 0;
    return backoffMs(failures - 1, FIRST_DELAY_MS, MAX_DELAY_MS);
  }
}
