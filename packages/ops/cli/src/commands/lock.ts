import { messageOf } from "@holdfast/base";
import { checkDecoded } from "@holdfast/base/node";
import type { Lock } from "@holdfast/client";
import { EXIT } from "../exit-codes.ts";
import { type GlobalOptions, wholeNumber } from "../global-options.ts";
import { ProcessGroup } from "../lock/process-group.ts";
import { field } from "../output/printable.ts";
import { listenForStopSignal, type StopWait, untilAborted } from "../stop-signals.ts";
import { type Terminal, write, writeData } from "../terminal.ts";
import { withStore } from "../with-client.ts";

export interface LockOptions extends GlobalOptions {
  readonly ttl?: string | undefined;
}

/** One day. */
const TTL_SECONDS_MAX = 86_400;
/** The time between SIGTERM and SIGKILL while the lock is held, in ms. */
const STOP_GRACE_MS = 5_000;
/** The same after its loss. It only lets a program such as sudo or docker pass the signal on. */
const LOST_GRACE_MS = 100;

/**
 * Waits for a lock and holds it while a command runs, or until a stop signal.
 *
 * @returns the exit status of the command, 0 without a command, 4 if the lock was lost, or 128 plus
 * the number of a signal that ended the wait
 */
export function lock(
  terminal: Terminal,
  name: string,
  command: readonly string[],
  options: LockOptions,
): Promise<number> {
  const ttlSeconds = wholeNumber("--ttl", options.ttl ?? "10", 2, TTL_SECONDS_MAX);
  // The command would inherit a variable in which Node has replaced bytes.
  for (const [variable, text = ""] of command.length > 0 ? Object.entries(terminal.env) : [])
    checkDecoded(text, variable);
  return withStore(terminal, options, async (store) => {
    using stop = listenForStopSignal();
    try {
      const held = await store.lock(name, { ttlSeconds, signal: stop.signal });
      try {
        return await hold(terminal, held, { command, stop });
      } finally {
        await held.release().catch((failure: unknown) => {
          return write(
            terminal.err,
            `failed to release the lock; it will be released when its lease expires: ${messageOf(failure)}\n`,
          );
        });
      }
    } catch (error) {
      if (stop.signal.aborted) return stop.exitStatus();
      throw error;
    }
  });
}

async function hold(
  terminal: Terminal,
  held: Lock,
  { command, stop }: { readonly command: readonly string[]; readonly stop: StopWait },
): Promise<number> {
  if (stop.signal.aborted) return stop.exitStatus();
  const interrupted = untilAborted(held.lost, stop.signal);
  let status: number = EXIT.ok;
  if (command.length > 0) {
    status = await runCommand(terminal, command, held, interrupted);
  } else {
    await writeData(terminal, `${field(terminal, held.key)}\n`);
    await interrupted;
  }
  return held.lost.aborted ? reportLost(terminal) : status;
}

/** Resolves with the command's exit status. An interrupted command leaves no process behind. */
async function runCommand(
  terminal: Terminal,
  command: readonly string[],
  { key, token, lost }: Lock,
  interrupted: Promise<void>,
): Promise<number> {
  const caller = terminal.caller ?? { env: terminal.env };
  const env = {
    ...caller.env,
    // A nested `holdfast` would otherwise change the keys of another keyspace.
    HOLDFAST_KEYSPACE: terminal.env["HOLDFAST_KEYSPACE"],
    HOLDFAST_LOCK_KEY: field({ isInteractive: false }, key),
    HOLDFAST_LOCK_KEY_HEX: key.toHex(),
    HOLDFAST_LOCK_TOKEN: String(token),
  };
  using group = await ProcessGroup.start(command, { ...caller, env });
  await Promise.race([group.exited, interrupted]);
  // A command that finishes by itself may have started a daemon on purpose.
  if (lost.aborted || !group.hasFinished) {
    const since = performance.now();
    await group.end(
      () => performance.now() - since >= (lost.aborted ? LOST_GRACE_MS : STOP_GRACE_MS),
    );
  }
  return await group.exited;
}

async function reportLost(terminal: Terminal): Promise<number> {
  await write(terminal.err, "error LEASE_LOST: another process may hold the lock now\n");
  return EXIT.unavailable;
}
