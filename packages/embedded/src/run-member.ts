import type { MessagePort } from "node:worker_threads";
import { codeOf, type Logger, messageOf, silentLogger } from "@holdfast/base";
import type { RunningNode } from "@holdfast/server";
import { type LoneNode, runLoneNode } from "@holdfast/server/lone";
import type { FromMember, MemberPlan, ToMember } from "./messages.ts";
import { ServedStreams } from "./served-streams.ts";

/** The member drops further lines while the application has not read this many. */
const UNREAD_LINES_MAX = 10_000;

type Post = (message: FromMember) => void;

/**
 * Runs a member until it fails, or until the application at the other end of the port stops it.
 * Never rejects.
 */
export async function runMember(plan: MemberPlan, port: MessagePort): Promise<void> {
  const post: Post = (message) => port.postMessage(message);
  try {
    const node = await startNode(plan.node, await loggerOf(plan, post));
    const streams = "services" in node ? new ServedStreams(node.services, post) : undefined;
    node.onStatus((status) => post({ kind: "status", status }));
    const problem = await new Promise<string | undefined>((resolve) => {
      // The port has kept the messages that arrived during the start.
      port.on("message", (message: ToMember) => {
        if (message.kind === "stop") resolve(undefined);
        else streams?.receive(message);
      });
      if ("removed" in node) void node.removed.then(() => resolve("its cluster has removed it"));
      void node.stopped.then(({ message }) => resolve(message ?? "an operator stopped it"));
    });
    await node.stop().finally(() => {
      if (problem !== undefined) throw new Error(`the member has stopped: ${problem}`);
    });
    post({ kind: "stopped" });
  } catch (failure) {
    const code = codeOf(failure) || "NODE_FAILED";
    post({ kind: "stopped", failure: { code, message: messageOf(failure) } });
  }
}

async function startNode(
  options: MemberPlan["node"],
  logger: Logger,
): Promise<LoneNode | RunningNode> {
  if (!("config" in options)) return runLoneNode(options, logger);
  const { runNode } = await import("@holdfast/server");
  const running: Promise<RunningNode> = runNode({
    ...options,
    logger,
    bootstrap: false,
    readConfig: async () => options,
    requestStop: () => void running.then((node) => node.stop()),
  });
  return running;
}

async function loggerOf({ log }: MemberPlan, post: Post): Promise<Logger> {
  if (log === undefined) return silentLogger;
  const { pinoLogger } = await import("@holdfast/server/logger");
  const write = (line: string): void => {
    if (Atomics.load(log.unread, 0) >= UNREAD_LINES_MAX) return;
    Atomics.add(log.unread, 0, 1);
    post({ kind: "log", line });
  };
  return pinoLogger(() => log.level, { write });
}
