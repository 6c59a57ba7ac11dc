import { EventEmitter } from "node:events";
import { MessageChannel, type MessagePort, Worker } from "node:worker_threads";
import { messageOf } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import { abortedError, RequestError } from "@holdfast/client/core";
import type { NodeStatus } from "@holdfast/server";
import type { EmbeddedMember, MemberEvents } from "./embedded-member.ts";
import { LocalTransports } from "./local-transports.ts";
import type { FromMember, MemberPlan, ToMember } from "./messages.ts";
import type { MemberLogger } from "./open-options.ts";
import { runMember } from "./run-member.ts";

/** This path is valid from src/, dist/ and the bundle. */
const THREAD = "../../holdfast/bundle/member-thread.js";

/** The application's side of a member: starts it, passes on its messages, and stops it. */
export class RunningMember extends EventEmitter<MemberEvents> implements EmbeddedMember {
  readonly transports: LocalTransports = new LocalTransports((message) => this.#post(message));
  status: NodeStatus = {
    role: "uninitialized",
    leader: undefined,
    term: 0,
    notServingReason: "starting",
  };
  failure: RequestError | undefined;
  readonly #port: Worker | MessagePort;
  readonly #logger: MemberLogger | undefined;
  readonly #unreadLines = new Int32Array(new SharedArrayBuffer(4));
  readonly #ended: Promise<void>;
  #isStopping = false;

  /**
   * @param release Ends the claim on the member's directory. Only a member with a directory gets a
   * thread.
   */
  constructor(
    node: MemberPlan["node"],
    logger: MemberLogger | undefined,
    release: (() => void) | undefined,
  ) {
    super();
    this.#logger = logger;
    const level = logger?.level === "debug" || logger?.level === "trace" ? "debug" : "info";
    const plan: MemberPlan = { node, log: logger && { level, unread: this.#unreadLines } };
    this.#port = release === undefined ? runHere(plan) : runInThread(plan);
    const events = this.#port as EventEmitter;
    events.on("message", (message: FromMember) => this.#received(message));
    events.on("error", (cause) => {
      this.failure = failed("NODE_FAILED", `the member has stopped: ${messageOf(cause)}`, cause);
    });
    this.#ended = new Promise((resolve) => {
      events.once(release === undefined ? "close" : "exit", () => {
        release?.();
        resolve();
        this.#reportEnd();
      });
    });
  }

  /** Resolves when the member knows a leader. */
  untilServing(timeoutMs: number, signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve, reject) => {
      const finish = (failure?: RequestError): void => {
        cancel();
        signal?.removeEventListener("abort", abort);
        this.off("status", check).off("failure", finish);
        if (failure === undefined) resolve();
        else reject(failure);
      };
      const check = ({ notServingReason }: NodeStatus): void => {
        if (notServingReason === undefined) finish();
      };
      const abort = (): void => finish(abortedError("not-applied", signal?.reason));
      const cancel = new SystemClock().timer(timeoutMs, () => {
        const message = `the member does not serve after ${timeoutMs} ms: ${this.status.notServingReason}`;
        finish(
          new RequestError({ code: "TIMEOUT", message, outcome: "not-applied", retryable: true }),
        );
      });
      this.on("status", check).on("failure", finish);
      signal?.addEventListener("abort", abort);
      if (signal?.aborted) abort();
    });
  }

  /** Resolves when the member has released its directory and its ports. May be repeated. */
  stop(): Promise<void> {
    this.#isStopping = true;
    this.#post({ kind: "stop" });
    return this.#ended;
  }

  #post(message: ToMember): void {
    this.#port.postMessage(message);
  }

  #received(message: FromMember): void {
    switch (message.kind) {
      case "status":
        return this.#setStatus(message.status);
      case "log": {
        Atomics.sub(this.#unreadLines, 0, 1);
        const { level, msg, time: _, ...fields } = JSON.parse(message.line);
        return this.#logger?.[level as "info"](fields, msg);
      }
      case "stopped":
        this.failure = message.failure && failed(message.failure.code, message.failure.message);
        return this.#port instanceof Worker ? void this.#port.terminate() : this.#port.close();
      default:
        return this.transports.receive(message);
    }
  }

  #setStatus(status: NodeStatus): void {
    if (JSON.stringify(status) === JSON.stringify(this.status)) return;
    this.status = status;
    this.emit("status", status);
  }

  #reportEnd(): void {
    if (!this.#isStopping) this.failure ??= failed("NODE_FAILED", "the member's thread has ended");
    const { failure } = this;
    const reason = failure ?? failed("CLOSED", "the store was closed");
    this.transports.fail(reason);
    this.#setStatus({
      ...this.status,
      role: "stopped",
      leader: undefined,
      notServingReason: reason.message,
    });
    if (failure !== undefined && !this.emit("failure", failure)) {
      process.emitWarning(failure.message, "HoldfastWarning");
    }
  }
}

function runHere(plan: MemberPlan): MessagePort {
  const { port1, port2 } = new MessageChannel();
  void runMember(plan, port2);
  return port1;
}

function runInThread(plan: MemberPlan): Worker {
  // The application's flags and preloaded modules are not meant for this thread.
  const env = { ...process.env, NODE_OPTIONS: "" };
  return new Worker(new URL(THREAD, import.meta.url), { workerData: plan, execArgv: [], env });
}

export function failed(code: string, message: string, cause?: unknown): RequestError {
  return new RequestError({ code, message, outcome: "not-applied", retryable: false, cause });
}
