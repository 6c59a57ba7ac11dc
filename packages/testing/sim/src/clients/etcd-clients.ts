import type { CallContext, Executor } from "@holdfast/api";
import { fromByteString, HoldfastError, hexId, type Millis, type Revision } from "@holdfast/base";
import type { ObservedKey } from "@holdfast/checker";
import {
  type KeyValue,
  type PutOperation,
  pointQuery,
  type RangeQuery,
  type RangeResult,
} from "@holdfast/protocol/commands";
import { NoSpaceError } from "@holdfast/replica";
import type { CallKind, Destination } from "@holdfast/replica-host";
import type { Dice } from "../dice.ts";
import type { Machine } from "../machine/machine.ts";
import { CallLoops, sharedKey, uniqueKey } from "./call-loop.ts";
import type { Workload } from "./workload.ts";

/** Etcd clients's KV API. They have no session, and send each request once, to a random node. */
export class EtcdClients {
  readonly #workload: Workload;
  readonly #dice: Dice;
  readonly #loops: CallLoops;
  readonly #target: Destination | undefined;

  /** @param target A named keyspace, with whose id each value begins. Default: `default`. */
  constructor(workload: Workload, dice: Dice, target?: Destination) {
    this.#target = target;
    this.#workload = workload;
    this.#dice = dice;
    this.#loops = new CallLoops(workload, dice);
  }

  get openCalls(): number {
    return this.#loops.openCalls;
  }

  start(): void {
    const { plan, note } = this.#workload;
    for (let number = 0; number < plan.etcdClients; number++) {
      this.#loops.begin({
        nameOf: (lives) => `plain ${number}#${lives}`,
        call: (name) => this.#act(number, name),
        failed: (_name, { message, outcome }) =>
          note("a call of an etcd client failed", number, `${message} (${outcome})`),
      });
    }
  }

  stop(): void {
    this.#loops.stop();
  }

  async #act(number: number, name: string): Promise<void> {
    const { plan } = this.#workload;
    const timeoutMs = this.#loops.drawTimeout(0.3);
    if (this.#loops.drawIsUnique(0.5)) return this.putUnique(number, timeoutMs);
    return this.getOrPut(name, sharedKey(this.#dice.below(plan.keys)), timeoutMs);
  }

  /** Reads or writes a shared key on any node, and records the call under the client's name. */
  async getOrPut(name: string, key: string, timeoutMs: Millis): Promise<void> {
    const { plan, history } = this.#workload;
    if (this.#dice.chance(plan.readShare)) return this.#get(name, key, timeoutMs);
    const value = this.#value();
    await history.record(
      { client: name, input: { kind: "put", key, value } },
      () => this.#put(key, value, timeoutMs),
      ({ revision, previous }) =>
        previous === "unknown" ? { revision } : { revision, before: observed(previous) },
    );
  }

  /**
   * @param patientlyOn A node on which the put waits for a leader. Default: any node, and it may
   * not wait.
   */
  async putUnique(number: number, timeoutMs: Millis, patientlyOn?: Machine): Promise<void> {
    const { uniqueWrites } = this.#workload;
    const key = uniqueKey(`plain ${number}`, uniqueWrites.size);
    uniqueWrites.begin(key);
    try {
      const { revision } = await this.#put(key, this.#value(), timeoutMs, patientlyOn);
      uniqueWrites.acknowledged(key, revision);
    } catch (error) {
      uniqueWrites.failed(key, error instanceof HoldfastError ? error.outcome : "unknown");
      throw error;
    }
  }

  async #get(name: string, key: string, timeoutMs: Millis): Promise<void> {
    const { history } = this.#workload;
    await history.record(
      { client: name, input: { kind: "get", key } },
      () => this.range(pointQuery(fromByteString(key)), timeoutMs),
      ({ revision, kvs: [found] }) => ({ revision, before: observed(found) }),
    );
  }

  async range(query: RangeQuery, timeoutMs: Millis): Promise<RangeResult> {
    const response = await this.#call("read", timeoutMs, async (executor, context) =>
      executor.run({ kind: "range", query }, context),
    );
    if (!("kvs" in response)) throw new Error("a read failed permanently");
    return response;
  }

  async #put(
    key: string,
    value: string,
    timeoutMs: Millis,
    patientlyOn?: Machine,
  ): Promise<{ readonly revision: Revision; readonly previous: KeyValue | undefined | "unknown" }> {
    const operation: PutOperation = {
      kind: "put",
      key: fromByteString(key),
      value: fromByteString(value),
      lease: 0n,
      prevKv: true,
      ignoreValue: false,
      ignoreLease: false,
    };
    const response = await this.#call(
      "write",
      timeoutMs,
      async (executor, context) => executor.run(operation, context),
      patientlyOn,
    );
    if (!("kind" in response)) throw new Error("a put failed permanently");
    // The node repeated the put, and the first response was too large to be kept.
    if (response.kind === "answer-gone")
      return { revision: response.revision, previous: "unknown" };
    if (response.kind === "failed" && response.failure.reason === "no-space")
      throw new NoSpaceError("the alarm NOSPACE is raised");
    if (response.kind !== "put") throw new Error(`the response to a put is ${response.kind}`);
    return { revision: response.revision, previous: response.prevKv };
  }

  #call<Answer>(
    kind: CallKind,
    timeoutMs: Millis,
    act: (executor: Executor, context: CallContext) => Promise<Answer>,
    patientlyOn?: Machine,
  ): Promise<Answer> {
    const { machines, unary } = this.#workload;
    const { identity } = unary;
    const requireLeader = patientlyOn === undefined && this.#dice.chance(0.2);
    return unary.call(
      patientlyOn ?? (this.#dice.pick(machines) as Machine),
      timeoutMs,
      (executor, _lease, caller) => act(executor, { timeoutMs, requireLeader, caller, identity }),
      { keyspace: this.#target, kind },
    );
  }

  #value(): string {
    return `${this.#target ? hexId(this.#target.id) : "plain"} ${this.#loops.newValue()}`;
  }
}

function observed(found: KeyValue | undefined): ObservedKey | "absent" {
  if (found === undefined) return "absent";
  const { value, version, createRevision, modRevision } = found;
  return { value: String.fromCharCode(...value), version, createRevision, modRevision };
}
