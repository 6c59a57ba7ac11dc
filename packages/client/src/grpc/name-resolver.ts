import { performance } from "node:perf_hooks";
import * as timers from "node:timers";
import { experimental, status } from "@grpc/grpc-js";
import { addressesOfName, messageOf } from "@holdfast/protocol/runtime";

// Application tests may replace these functions.
const { clearTimeout, setTimeout } = timers;

const SCHEME = "holdfast";
/** The minimum interval between a channel's lookups, in ms. Each failed dial asks for one. */
const LOOK_UP_EVERY_MS = 500;

/**
 * Returns the target of a channel to `name:port`. With grpc-js's resolver, two hanging lookups
 * would delay all other lookups in the process.
 */
export function targetByName(address: string): string {
  experimental.registerResolver(SCHEME, NameResolver);
  return `${SCHEME}:${address}`;
}

class NameResolver implements experimental.Resolver {
  readonly #address: string;
  readonly #listener: experimental.ResolverListener;
  /** Set while a lookup is pending. */
  #pending: NodeJS.Timeout | undefined;
  #nextAt = 0;

  static getDefaultAuthority({ path }: experimental.GrpcUri): string {
    return path;
  }

  constructor({ path }: experimental.GrpcUri, listener: experimental.ResolverListener) {
    this.#address = path;
    this.#listener = listener;
  }

  updateResolution(): void {
    const pauseMs = Math.max(0, this.#nextAt - performance.now());
    this.#pending ??= setTimeout(() => void this.#resolve(), pauseMs);
  }

  /** An idle channel calls this too, and may use the resolver again. */
  destroy(): void {
    clearTimeout(this.#pending);
    this.#pending = undefined;
  }

  async #resolve(): Promise<void> {
    const pending = this.#pending;
    const [name = "", port] = this.#address.split(":");
    const result = await addressesOfName(name).then(
      (found) =>
        experimental.statusOrFromValue(
          found.map(({ address }) => ({ addresses: [{ host: address, port: Number(port) }] })),
        ),
      (failure: unknown) =>
        experimental.statusOrFromError<never>({
          code: status.UNAVAILABLE,
          details: `Name resolution failed: ${messageOf(failure)}`,
        }),
    );
    if (this.#pending !== pending) return;
    this.#pending = undefined;
    this.#nextAt = performance.now() + LOOK_UP_EVERY_MS;
    this.#listener(result, {}, null, "");
  }
}
