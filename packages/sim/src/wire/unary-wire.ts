import { HoldfastError, type Millis, type Outcome, type Priority } from "@holdfast/base";
import { OverloadedError } from "@holdfast/replica";
import type { Admission, Caller, Identity, KvService, LeaseService } from "@holdfast/service";
import type { Machine, Process } from "../machine/machine.ts";
import type { Network } from "../network/network.ts";
import type { Timeline } from "../timeline.ts";
import { ensure } from "../violation.ts";

/** The highest first. */
const PRIORITIES: readonly Priority[] = ["critical", "normal", "background"];
/** The messages of {@link Admission.run} for requests that lost their place. */
const NO_PLACE =
  /^this node is overloaded: (too many requests are already waiting|requests of other clients went first)/;

/** A call without a response. */
export class CallLostError extends HoldfastError {
  readonly code = "CALL_LOST";
  override readonly retryable = true;
  readonly outcome: Outcome;

  constructor(message: string, outcome: Outcome) {
    super(message);
    this.outcome = outcome;
  }
}

type Act<Answer> = (kv: KvService, lease: LeaseService, caller: Caller) => Promise<Answer>;

interface OpenCall<Answer> {
  readonly caller: Caller;
  resolve(answer: Answer): void;
  reject(failure: unknown): void;
  /** Sends the response, which may be lost. */
  respond(settle: () => void): void;
}

/** Unary gRPC calls of etcd clients. */
export class UnaryWire {
  readonly #timeline: Timeline;
  readonly #network: Network;
  readonly #clientSlot: number;
  readonly #identity: Identity | undefined;
  #calls = 0;
  readonly #openCalls = new Map<Process, Set<(lost: CallLostError) => void>>();

  /**
   * @param clientSlot The index of the clients in the network. The machines have the indexes below it.
   * @param identity The user of all clients.
   */
  constructor(
    timeline: Timeline,
    network: Network,
    clientSlot: number,
    identity: Identity | undefined,
  ) {
    this.#timeline = timeline;
    this.#network = network;
    this.#clientSlot = clientSlot;
    this.#identity = identity;
  }

  get identity(): Identity | undefined {
    return this.#identity;
  }

  /** The number of calls that nodes have received and not responded to. */
  get openCalls(): number {
    let calls = 0;
    for (const ofOne of this.#openCalls.values()) calls += ofOne.size;
    return calls;
  }

  /** Calls a service of a node. Rejects with its error, or after the timeout. */
  call<Answer>(machine: Machine, timeoutMs: Millis, act: Act<Answer>): Promise<Answer> {
    const { slot } = machine;
    this.#calls++;
    const gone = new AbortController();
    // Each call belongs to another client.
    const priority = PRIORITIES[this.#calls % PRIORITIES.length] as Priority;
    const caller = { client: `call ${this.#calls}`, priority, signal: gone.signal };
    return new Promise((resolve, reject) => {
      const late = this.#timeline.after(timeoutMs, () => {
        const { process } = machine;
        this.#network.carry(this.#clientSlot, slot, {
          arrive: () => process?.time.run(() => gone.abort()),
        });
        reject(new CallLostError(`no response in ${timeoutMs.toFixed(0)} ms`, "unknown"));
      });
      const respond = (settle: () => void): void =>
        this.#network.carry(slot, this.#clientSlot, {
          arrive: () => {
            late.cancelled = true;
            settle();
          },
        });
      this.#network.carry(this.#clientSlot, slot, {
        arrive: () => this.#serve(machine.process, act, { caller, resolve, reject, respond }),
      });
    });
  }

  #serve<Answer>(
    process: Process | undefined,
    act: Act<Answer>,
    { caller, resolve, reject, respond }: OpenCall<Answer>,
  ): void {
    const kv = process?.kv;
    const lease = process?.lease;
    if (process === undefined || kv === undefined || lease === undefined) {
      respond(() => reject(new CallLostError("connection refused", "not-applied")));
      return;
    }
    const lose = (lost: CallLostError): void => respond(() => reject(lost));
    const calls = this.#callsOf(process);
    calls.add(lose);
    const ended = (settle: () => void): void => {
      calls.delete(lose);
      respond(settle);
    };
    process.time.run(() => {
      act(kv, lease, caller).then(
        (answer) => ended(() => resolve(answer)),
        (failure: unknown) => {
          const kept = keptInstead(failure, caller.priority, process);
          ended(() => {
            ensure(
              kept === undefined,
              "I27",
              () => `a ${caller.priority} request was refused while a ${kept} one waited`,
            );
            reject(failure);
          });
        },
      );
    });
  }

  /** After a kill the operating system resets the connections. After a power loss the callers receive nothing. */
  processEnded(process: Process, { powerLost }: { readonly powerLost: boolean }): void {
    const calls = this.#openCalls.get(process) ?? [];
    this.#openCalls.delete(process);
    if (powerLost) return;
    for (const lose of calls) lose(new CallLostError("connection reset", "unknown"));
  }

  #callsOf(process: Process): Set<(lost: CallLostError) => void> {
    const known = this.#openCalls.get(process);
    if (known !== undefined) return known;
    const calls = new Set<(lost: CallLostError) => void>();
    this.#openCalls.set(process, calls);
    return calls;
  }
}

/** Returns the priority of a request that waits although the node has refused one with a higher priority. */
function keptInstead(
  failure: unknown,
  priority: Priority,
  { admission }: Process,
): Priority | undefined {
  if (!(failure instanceof OverloadedError && NO_PLACE.test(failure.message))) return undefined;
  const lower = PRIORITIES.slice(PRIORITIES.indexOf(priority) + 1);
  return lower.find((other) => admission?.waiting(other) !== 0);
}
