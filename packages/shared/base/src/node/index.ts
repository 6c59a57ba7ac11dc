import { isUtf8 } from "node:buffer";
import { randomFillSync } from "node:crypto";
import { performance } from "node:perf_hooks";
import * as timers from "node:timers";
import { type ByteString, fromByteString } from "../bytes.ts";
import type { Cancel, Clock, EventLoop } from "../clock.ts";
import { ContinuousClock } from "../continuous-clock.ts";
import type { Millis } from "../ids.ts";
import type { Random } from "../random.ts";
import { bootTimeMs } from "./platform.ts";

export {
  makeDirectoryDurably,
  renameDurably,
  syncParentDirectory,
  writeFileDurably,
} from "./durable-files.ts";
export { addressesOfName, lookUpName, nameProblem, nameProblems } from "./host-names.ts";
export { Listeners } from "./listeners.ts";
export { MemoryBudget } from "./memory-budget.ts";
export { type DescriptorShares, descriptorShares, openFilesLimit } from "./open-files.ts";
export {
  assertCanListen,
  assertCanPauseProcesses,
  assertCanSyncFiles,
  assertRuntimeRunsNodes,
  diskReadCount,
  PLATFORM,
  requestStop,
  STOP_MESSAGE,
  signalChild,
  UnsupportedPlatformError,
  useNativeCrc32c,
} from "./platform.ts";
export { repositoryUrl } from "./repository-url.ts";
export { startThread } from "./start-thread.ts";
export {
  checkDecoded,
  decodeText,
  InvalidTextError,
  passwordIn,
  readTextFile,
} from "./text-input.ts";

// Tests of applications replace `Date`, the global timers, and the functions of this module too.
// The SDK needs the real ones.
const { clearImmediate, clearTimeout, setImmediate, setTimeout } = timers;
const SystemDate = Date;

/**
 * The longest delay of `setTimeout`: Node replaces longer ones by 1 ms. Longer timers are set in
 * parts.
 */
const TIMEOUT_MS_MAX = 2 ** 31 - 1;
/**
 * A timer of this length gets a millisecond more, in ms. If it fired early, it would wake the
 * process twice.
 */
const LONG_TIMER_MS = 50;

/** All clients and nodes of a thread share it, so that one timer checks for suspensions. */
let continuous: ContinuousClock | undefined;

/** The system's monotonic clock. */
export class SystemClock implements Clock {
  get continuous(): ContinuousClock {
    continuous ??= new ContinuousClock(new SystemClock(), {
      wallMs: () => SystemDate.now(),
      bootMs: bootTimeMs,
    });
    return continuous;
  }

  now(): Millis {
    return performance.now();
  }

  protected setTimeout(fire: () => void, delayMs: number): NodeJS.Timeout {
    return setTimeout(fire, delayMs);
  }

  timer(delayMs: number, fire: () => void): Cancel {
    const due = this.now() + delayMs;
    let immediate: NodeJS.Immediate | undefined;
    const check = (): void => {
      // Node rounds to whole milliseconds, so the timer may fire up to 1 ms early.
      const earlyMs = due - this.now();
      if (earlyMs > 0) timeout = this.setTimeout(check, Math.min(earlyMs, TIMEOUT_MS_MAX));
      // Runs after one poll phase, so that messages that have already arrived are handled first
      // (decision 25).
      else immediate = setImmediate(fire);
    };
    const firstMs = delayMs < LONG_TIMER_MS ? delayMs : Math.ceil(delayMs) + 1;
    let timeout = this.setTimeout(check, Math.min(firstMs, TIMEOUT_MS_MAX));
    return () => {
      clearTimeout(timeout);
      clearImmediate(immediate);
    };
  }
}

/** Node's event loop. */
export class SystemEventLoop implements EventLoop {
  defer(task: () => void): void {
    setImmediate(task);
  }

  cpuMs(): number {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1000;
  }

  next(): Promise<void> {
    return new Promise((resolve) => {
      setImmediate(resolve);
    });
  }
}

const POOL_NUMBERS = 256;

/**
 * The system's random numbers, which nobody can predict. Drawn in bulk, because calls into OpenSSL
 * are slow.
 */
export class SystemRandom implements Random {
  readonly #pool = new Uint32Array(POOL_NUMBERS);
  #next = POOL_NUMBERS;

  uint32(): number {
    if (this.#next === POOL_NUMBERS) {
      randomFillSync(this.#pool);
      this.#next = 0;
    }
    const number = this.#pool[this.#next] as number;
    // Ids are derived from these numbers, so they must not remain in memory.
    this.#pool[this.#next] = 0;
    this.#next += 1;
    return number;
  }
}

/**
 * Escapes the characters that a terminal acts on, except tabs and line ends. `JSON.stringify`
 * leaves some of them, and its output decodes to the same value afterwards.
 */
export function escapeControls(text: string): string {
  return text.replace(
    /[^\P{Cc}\t\n\r]|\r(?!\n)|[\u202a-\u202e\u2066-\u2069]/gu,
    (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/** Returns UTF-8 as text, and other bytes in hexadecimal, like `holdfast get`. */
export function readableText(bytes: ByteString): string {
  if (/^[ -~]*$/.test(bytes)) return bytes;
  const buffer = Buffer.from(fromByteString(bytes));
  return isUtf8(buffer) ? buffer.toString() : `0x${buffer.toString("hex")}`;
}
