import { performance } from "node:perf_hooks";
import type { MessagePort } from "node:worker_threads";
import { codeOf, isLocalClaimId, type Logger, messageOf, silentLogger } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import { within } from "@holdfast/client/core";
import type { Node } from "@holdfast/replica-host";
import type { RunningNode } from "@holdfast/server";
import { runStandaloneNode, type StandaloneNode } from "@holdfast/server/standalone";

import { memberCalls } from "./member-calls.ts";
import { directoryOf, type FromMember, type MemberPlan, type ToMember } from "./messages.ts";
import { ServedStreams } from "./served-streams.ts";

/** The member drops further lines while the application has not read this many. */
const UNREAD_LINES_MAX = 10_000;

/** The maximum interval between startup checks, in ms. */
const POLL_MS = 50;
const REVOKE_MS = 5_000;

type Post = (message: FromMember) => void;

interface Run {
  readonly logger: Logger;
  /** Fires when the member must stop. */
  readonly signal: AbortSignal;
  readonly wallClock: () => number;
  waitsFor(reason: string | undefined): void;
}

/**
 * Runs a member until it fails, or until the application at the other end of the port stops it.
 * Never rejects.
 */
export async function runMember(plan: MemberPlan, port: MessagePort): Promise<void> {
  const post: Post = (message) => port.postMessage(message);
  const stopping = new AbortController();
  const time = { aheadMs: 0 };
  let streams: ServedStreams | undefined;
  port.on("message", (message: ToMember) =>
    message.kind === "stop" ? stopping.abort() : streams?.receive(message),
  );
  try {
    // Application tests replace `Date`, and an in-memory store runs in their thread.
    const isInMemory = directoryOf(plan.node) === undefined;
    const run: Run = {
      logger: await loggerOf(plan, post),
      signal: stopping.signal,
      wallClock: () =>
        isInMemory
          ? Math.ceil(performance.timeOrigin + performance.now() + time.aheadMs)
          : Date.now(),
      waitsFor: (waitsFor) => post({ kind: "start", waitsFor }),
    };
    const running = await startWhenFree(plan, run);
    const { node } = running;
    const isLone = !("config" in plan.node);
    if (isLone) streams = new ServedStreams(node.services, memberCalls(node, time), post);
    running.onStatus((status) => post({ kind: "status", status }));
    // A new member joins its cluster in the background, so its start can still fail here.
    let isReady = false;
    let startFailure: unknown;
    void node.failed.then((failure) => (startFailure = isReady ? undefined : failure));
    const problem = await new Promise<string | undefined>((resolve) => {
      void pause(Number.POSITIVE_INFINITY, run).then(() => resolve(undefined));
      if ("removed" in running)
        void running.removed.then(() => resolve("its cluster has removed it"));
      void running.stopped.then(({ message }) => resolve(message ?? "an operator stopped it"));
      becomeReady(node, isLone, run).then(
        () => (isReady = true),
        (failure: unknown) => resolve(messageOf(failure)),
      );
    });
    stopping.abort();
    await running.stop().finally(() => {
      if (problem !== undefined)
        throw startFailure ?? new Error(`the member has stopped: ${problem}`);
    });
    post({ kind: "stopped" });
  } catch (error) {
    const code = codeOf(error) || "NODE_FAILED";
    post({ kind: "stopped", failure: { code, message: messageOf(error) } });
  }
}

async function startWhenFree(
  { node, restoreFrom, waitForDirectory }: MemberPlan,
  run: Run,
): Promise<StandaloneNode | RunningNode> {
  if (restoreFrom !== undefined) {
    run.waitsFor(`it is restoring ${restoreFrom}`);
    const { restoreDirectory } = await import("./restore-directory.ts");
    await restoreDirectory(node, restoreFrom, run.logger, run.signal);
  }
  for (let attempt = 1; ; attempt++) {
    run.signal.throwIfAborted();
    try {
      // Unlike a start, this test logs nothing.
      if (attempt > 1)
        await (await import("@holdfast/storage/directory")).checkIsFree(
          directoryOf(node) as string,
        );
      run.waitsFor("it is opening its files");
      return await startNode(node, run);
    } catch (error) {
      if (!waitForDirectory || codeOf(error) !== "DIRECTORY_IN_USE") throw error;
      run.waitsFor(messageOf(error));
      await pause(POLL_MS, run);
    }
  }
}

async function becomeReady(node: Node, isLone: boolean, run: Run): Promise<void> {
  for (let pauseMs = 1; ; pauseMs = Math.min(POLL_MS, pauseMs + 1)) {
    if (run.signal.aborted) return;
    const reason = await node.whyNotReady();
    if (reason === undefined) break;
    run.waitsFor(reason);
    await pause(pauseMs, run);
  }
  run.waitsFor("it is deleting expired keys");
  const { replica } = node.services;
  // Their holder had this directory, so it has exited. If this fails, the lease expires later.
  const orphans = isLone ? replica.leases.all().filter(isLocalClaimId) : [];
  await Promise.allSettled(orphans.map((id) => replica.leases.expire(id, REVOKE_MS)));
  await Promise.all(node.replicas.all.map((open) => open.replica.removeExpired()));
  run.waitsFor(undefined);
}

function pause(ms: number, { signal }: Run): Promise<void> {
  return within(new SystemClock(), ms, undefined, signal);
}

async function startNode(
  options: MemberPlan["node"],
  { logger, wallClock }: Run,
): Promise<StandaloneNode | RunningNode> {
  const rootPassword = process.env["HOLDFAST_ROOT_PASSWORD"];
  if (!("config" in options))
    return runStandaloneNode({ ...options, rootPassword, wallClock }, logger);
  const { runNode } = await import("@holdfast/server");
  const running: Promise<RunningNode> = runNode({
    ...options,
    rootPassword,
    isEmbedded: true,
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
