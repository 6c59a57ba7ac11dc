import type { LookupAddress } from "node:dns";
import type { LookupFunction } from "node:net";
import { performance } from "node:perf_hooks";
import * as timers from "node:timers";
import { BoundedMap } from "../bounded-map.ts";
import { codeOf } from "../error.ts";
import type { Problem } from "../problem.ts";
import { problemText } from "../problem-text.ts";
import { queryName } from "./query-name.ts";

// Tests of applications may replace these functions.
const { clearTimeout, setTimeout } = timers;

/** A look-up that takes longer is slow, and its callers get the last good addresses, in ms. */
const SLOW_MS = 250;
/** The maximum number of names whose last result the process keeps. */
const NAMES_MAX = 1_024;
/** How long the process reports the problem of a name that nothing asks for any more, in ms. */
const REPORTED_MS = 30_000;

type Addresses = readonly LookupAddress[];

class HostName {
  readonly #name: string;
  #lastGood: Addresses | undefined;
  #inFlight: Promise<Addresses> | undefined;
  #problem: Problem | undefined;
  #askedAt = 0;

  constructor(name: string) {
    this.#name = name;
  }

  get problem(): Problem | undefined {
    return performance.now() - this.#askedAt < REPORTED_MS ? this.#problem : undefined;
  }

  addresses(): Promise<Addresses> {
    this.#askedAt = performance.now();
    this.#inFlight ??= new Promise((resolve, reject) => {
      this.#query(resolve).then(resolve, reject);
    });
    return this.#inFlight;
  }

  async #query(respondEarly: (addresses: Addresses) => void): Promise<Addresses> {
    const unanswered = { code: "dns-timeout", host: this.#name } as const;
    const slow = setTimeout(() => {
      this.#problem ??= unanswered;
      if (this.#lastGood !== undefined) respondEarly(this.#lastGood);
    }, SLOW_MS);
    try {
      this.#lastGood = await queryName(this.#name);
      this.#problem = undefined;
    } catch (cause) {
      const isUnknown = codeOf(cause) === "ENOTFOUND";
      this.#problem = isUnknown ? { code: "dns-no-record", host: this.#name } : unanswered;
      if (isUnknown) this.#lastGood = undefined;
      const code = isUnknown ? "ENOTFOUND" : "EAI_AGAIN";
      if (this.#lastGood === undefined)
        throw Object.assign(new Error(problemText(this.#problem), { cause }), { code });
    } finally {
      clearTimeout(slow);
      this.#inFlight = undefined;
    }
    return this.#lastGood;
  }
}

const names = new BoundedMap<string, HostName>(NAMES_MAX);

/**
 * Returns at least one address of a host name. Each name has one look-up in flight, which delays
 * no other name. While DNS does not respond, the last good addresses count.
 *
 * @throws Error with the code ENOTFOUND or EAI_AGAIN
 */
export function addressesOfName(host: string): Promise<Addresses> {
  const key = host.toLowerCase();
  const name = names.get(key) ?? new HostName(key);
  names.set(key, name);
  return name.addresses();
}

/** {@link addressesOfName} as the option `lookup` of a socket. */
export const lookUpName: LookupFunction = (host, { all }, done) => {
  addressesOfName(host).then(
    (addresses) => {
      const { address, family } = addresses[0] as LookupAddress;
      if (all) done(null, [...addresses]);
      else done(null, address, family);
    },
    (failure) => done(failure, []),
  );
};

/** Returns why the last look-up of a name has failed or is slow. */
export function nameProblem(host: string): string | undefined {
  const problem = names.get(host.toLowerCase())?.problem;
  return problem && problemText(problem);
}

/** Returns the problems of all names that this process uses. */
export function nameProblems(): readonly Problem[] {
  return [...names.values()].flatMap(({ problem }) => problem ?? []);
}
