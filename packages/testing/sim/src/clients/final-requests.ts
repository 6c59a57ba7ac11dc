import type { CallContext } from "@holdfast/api";
import { fromByteString, HoldfastError } from "@holdfast/base";
import type { Holdfast } from "@holdfast/client/core";
import type { Dice } from "../dice.ts";
import type { Machine } from "../machine/machine.ts";
import { ProcessTime } from "../machine/process-time.ts";
import { Retries } from "../retries.ts";
import type { Workload } from "./workload.ts";
import { connectClient } from "./workload.ts";

/** The clients of the run by name. */
export type KnownClients = ReadonlyMap<string, Holdfast>;

const CALL_MS = 5_000;
const TTL_SECONDS = 2;
/**
 * A client can trust a lease only if the grant and the first renewal both end within its TTL.
 * Through a follower, each takes four delays between members. Two more allow for the rest.
 */
const LOCK_DELAYS = 10;
/** `LeaseClients` counts its lease ids up from 1, so they stay below this one. */
const FIRST_LEASE = 1_000_000n;

/**
 * Requests that must succeed while at most a minority of the members is down: etcd requests to each
 * node, and requests by clients of the run and by a new one.
 */
export class FinalRequests {
  readonly #workload: Workload;
  readonly #dice: Dice;
  readonly #time: ProcessTime;
  readonly #retries: Retries;

  constructor(workload: Workload, dice: Dice) {
    this.#workload = workload;
    this.#dice = dice;
    this.#retries = new Retries(workload.timeline, workload.failed);
    this.#time = new ProcessTime(workload.timeline);
  }

  /** Requests that have not succeeded yet. */
  get open(): readonly string[] {
    return this.#retries.open;
  }

  /** @param distanceMs The longest delay between two members, in one direction. */
  start(nodes: readonly Machine[], known: KnownClients, distanceMs = 0): void {
    for (const node of nodes) {
      this.#retries.add(`a put to ${node.name}`, () => this.#put(node));
      this.#retries.add(`a lease from ${node.name}`, () => this.#grantAndRevoke(node));
    }
    for (const [name, client] of known) {
      const key = keyOf(`known/${name}`);
      this.#retries.add(`a put by client ${name}`, () =>
        client.put(key, "v", { timeoutMs: CALL_MS }),
      );
    }
    const newClient = connectClient(this.#workload, this.#dice, this.#time, CALL_MS);
    this.#retries.add("a put by a new client", () => newClient.put(keyOf("new"), "v"));
    this.#retries.add("a read by a new client", () => newClient.get(keyOf("new")));
    this.#retries.add("a lock by a new client", async () => {
      const ttlSeconds = Math.max(TTL_SECONDS, Math.ceil((LOCK_DELAYS * distanceMs) / 1000));
      const lock = await newClient.lock(keyOf("lock"), { ttlSeconds });
      await lock.release();
    });
    this.#retries.add("a watch by a new client", () => watchOwnPut(newClient));
  }

  get #context(): CallContext {
    const { identity } = this.#workload.unary;
    return { timeoutMs: CALL_MS, requireLeader: false, identity };
  }

  async #put(node: Machine): Promise<void> {
    const key = fromByteString(keyOf(node.name));
    const put = { kind: "put", key, value: key, lease: 0n } as const;
    const options = { prevKv: false, ignoreValue: false, ignoreLease: false } as const;
    const response = await this.#workload.unary.call(node, CALL_MS, async (executor) =>
      executor.run({ ...put, ...options }, this.#context),
    );
    requireKind("put", response);
  }

  async #grantAndRevoke(node: Machine): Promise<void> {
    const { unary } = this.#workload;
    const id = FIRST_LEASE + BigInt(node.slot);
    const granted = await unary.call(node, CALL_MS, async (_, lease) =>
      lease.grant({ id, ttlSeconds: TTL_SECONDS }, this.#context),
    );
    requireKind("granted", granted);
    const revoked = await unary.call(node, CALL_MS, (_, lease) => lease.revoke(id, this.#context));
    requireKind("lease-revoke", revoked);
  }
}

/** An earlier attempt may be the reason for an unexpected response, so the request is repeated. */
class UnexpectedResponseError extends HoldfastError {
  readonly code = "UNEXPECTED_RESPONSE";
  readonly outcome = "not-applied";
  override readonly retryable = true;
}

function requireKind(kind: string, response: { readonly kind?: string } | object): void {
  if (!("kind" in response) || response.kind !== kind) {
    throw new UnexpectedResponseError(
      `${"kind" in response ? response.kind : "an error"} instead of ${kind}`,
    );
  }
}

/** Puts a key and waits for the event. */
async function watchOwnPut(client: Holdfast): Promise<void> {
  const key = keyOf("watched");
  await using watch = client.watch(key);
  await watch.startRevision;
  await client.put(key, "v");
  if ((await watch.next()).done === true) throw new UnexpectedResponseError("the watch ended");
}

function keyOf(name: string): string {
  return `owed/${name}`;
}
