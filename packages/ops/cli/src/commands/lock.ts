import { constants } from "node:os";
import { messageOf, toHex } from "@holdfast/base";
import { signalChild } from "@holdfast/base/node";
import type { Lock } from "@holdfast/client";
// Unlike Node's own, it starts `.cmd` scripts such as `npm` on Windows.
import spawn from "cross-spawn";
import { EXIT } from "../exit-codes.ts";
import { type GlobalOptions, wholeNumber } from "../global-options.ts";
import { printable } from "../output/printable.ts";
import { listenForStopSignal } from "../stop-signals.ts";
import { type Terminal, write } from "../terminal.ts";
import { UsageError } from "../usage-error.ts";
import { withStore } from "../with-client.ts";

export interface LockOptions extends GlobalOptions {
  readonly ttl?: string | undefined;
}

/** One day. */
const TTL_SECONDS_MAX = 86_400;

/**
 * Waits for a lock and holds it while a command runs, or until a stop signal.
 *
 * @returns the exit status of the command, 0 without a command, or 4 if the lock was lost
 */
export function lock(
  terminal: Terminal,
  name: string,
  command: readonly string[],
  options: LockOptions,
): Promise<number> {
  const ttlSeconds = wholeNumber("--ttl", options.ttl ?? "10", 2, TTL_SECONDS_MAX);
  return withStore(terminal, options, async (store) => {
    const stop = listenForStopSignal();
    try {
      const held = await store.lock(name, { ttlSeconds, signal: stop.signal });
      try {
        return await hold(terminal, held, { command, stop: stop.signal });
      } finally {
        await held.release().catch((failure: unknown) => {
          terminal.err.write(
            `failed to release the lock; it will be released when its lease expires: ${messageOf(failure)}\n`,
          );
        });
      }
    } catch (error) {
      if (stop.signal.aborted) return EXIT.ok;
      throw error;
    } finally {
      stop.remove();
    }
  });
}

async function hold(
  terminal: Terminal,
  held: Lock,
  { command, stop }: { readonly command: readonly string[]; readonly stop: AbortSignal },
): Promise<number> {
  const either = AbortSignal.any([held.lost, stop]);
  if (command.length > 0) {
    const code = await runWhile(terminal, command, either, {
      HOLDFAST_LOCK_KEY: printable(held.key),
      HOLDFAST_LOCK_KEY_HEX: toHex(held.key),
      HOLDFAST_LOCK_TOKEN: String(held.token),
    });
    return held.lost.aborted ? reportLost(terminal) : code;
  }
  await write(terminal.out, `${printable(held.key)}\n`);
  await aborted(either);
  return held.lost.aborted ? reportLost(terminal) : EXIT.ok;
}

async function reportLost(terminal: Terminal): Promise<number> {
  await write(terminal.err, "error LEASE_LOST: another process may hold the lock now\n");
  return EXIT.unavailable;
}

function aborted(signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  return new Promise((resolve) => {
    signal.addEventListener("abort", () => resolve(), { once: true });
  });
}

/** The time between SIGTERM and SIGKILL, in ms. */
const KILL_AFTER_MS = 5_000;
/** Shells report this plus the number of the signal that ended a command. */
const ENDED_BY_SIGNAL = 128;

/**
 * Runs a command with additional environment variables, and ends it when the signal is aborted.
 * Resolves with its exit status.
 */
function runWhile(
  { env }: Pick<Terminal, "env">,
  [program = "", ...args]: readonly string[],
  signal: AbortSignal,
  variables: Readonly<Record<string, string>>,
): Promise<number> {
  return new Promise((resolve, reject) => {
    const child = spawn(program, args, { stdio: "inherit", env: { ...env, ...variables } });
    let kill: NodeJS.Timeout | undefined;
    const end = (): void => {
      signalChild(child, "SIGTERM");
      kill = setTimeout(() => signalChild(child, "SIGKILL"), KILL_AFTER_MS);
    };
    signal.addEventListener("abort", end, { once: true });
    const settle = (): void => {
      clearTimeout(kill);
      signal.removeEventListener("abort", end);
    };
    child.once("error", (failure) => {
      settle();
      reject(new UsageError(`cannot start the command: ${failure.message}`));
    });
    child.once("exit", (code, endedBy) => {
      settle();
      resolve(code ?? ENDED_BY_SIGNAL + constants.signals[endedBy ?? "SIGTERM"]);
    });
  });
}
