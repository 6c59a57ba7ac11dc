import {
  type Admission,
  type Caller,
  type Executor,
  type Identity,
  type LeaseService,
  QUEUE_FULL_ERRORS,
} from "@holdfast/api";
import {
  HoldfastError,
  type Millis,
  type Outcome,
  type Priority,
  type Revision,
} from "@holdfast/base";
import { DEFAULT_KEYSPACE } from "@holdfast/keyspaces";
import { ReplicaStoppedError } from "@holdfast/replica";
import {
  type Attempt,
  type CallKind,
  type CallScope,
  type Destination,
  droppedError,
  type Hop,
  type Node,
  type OpenReplica,
} from "@holdfast/replica-host";
import type { Machine, Process } from "../machine/machine.ts";
import type { Marks } from "../marks.ts";
import type { Network } from "../network/network.ts";
import type { Timeline } from "../timeline.ts";
import { ensure } from "../violation.ts";

/** The highest first. */
const PRIORITIES: readonly Priority[] = ["critical", "normal", "background"];

/** The time until a node notices that the connection of a forwarded call has broken, in ms. */
const BREAK_MS = 50;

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

/** Runs on `server`, which is not the dialed node if the call was forwarded. */
type Act<Answer> = (
  executor: Executor,
  lease: LeaseService,
  caller: Caller,
  server: Machine,
) => Promise<Answer>;

interface Routing {
  /** Default: `default`. */
  readonly keyspace?: Destination | undefined;
  readonly kind: CallKind;
  /** Default: `quorum`. */
  readonly scope?: CallScope;
}

/** Gives the client its response. */
type Response = () => void;

interface Served {
  readonly response: Response;
  /** The revision in the header of the response. */
  readonly revision?: Revision | undefined;
  readonly failure?: unknown;
}

interface OpenCall extends Routing {
  readonly timeoutMs: Millis;
  readonly signal: AbortSignal;
  run(open: OpenReplica, server: Machine): Promise<Served>;
  rejection(failure: unknown): Response;
}

interface UnaryWireDeps {
  readonly timeline: Timeline;
  readonly network: Network;
  /** The clients have the next index in the network. */
  readonly machines: readonly Machine[];
  readonly marks: Marks;
}

/**
 * Unary gRPC calls of etcd clients: to any node, and from there to the node that its router
 * chooses.
 */
export class UnaryWire {
  readonly #timeline: Timeline;
  readonly #network: Network;
  readonly #machines: readonly Machine[];
  readonly #marks: Marks;
  readonly #clientSlot: number;
  readonly #identity: Identity | undefined;
  #calls = 0;
  readonly #openCalls = new Map<Process, Set<(powerLost: boolean) => void>>();

  /** @param identity The user of all clients. */
  constructor(
    { timeline, network, machines, marks }: UnaryWireDeps,
    identity: Identity | undefined,
  ) {
    this.#timeline = timeline;
    this.#network = network;
    this.#machines = machines;
    this.#marks = marks;
    this.#clientSlot = machines.length;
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
  call<Answer>(
    machine: Machine,
    timeoutMs: Millis,
    act: Act<Answer>,
    routing: Routing = { kind: "write" },
  ): Promise<Answer> {
    const { slot } = machine;
    this.#calls++;
    const gone = new AbortController();
    // Each call belongs to another client.
    const priority = PRIORITIES[this.#calls % PRIORITIES.length] as Priority;
    const caller = {
      client: `call ${this.#calls}`,
      priority,
      signal: gone.signal,
      interrupt: gone.signal,
    };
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
      const run: OpenCall["run"] = ({ services: { executor, lease, calls } }, server) =>
        act(executor, lease, caller, server).then(
          (answer) => ({
            response: () => resolve(answer),
            revision: (answer as Pick<Served, "revision"> | undefined)?.revision,
          }),
          (failure: unknown) => {
            const kept = keptInstead(failure, priority, calls.admission);
            const response = (): void => {
              ensure(
                kept === undefined,
                "I27",
                () => `a ${priority} request was rejected while a ${kept} one waited`,
              );
              reject(failure);
            };
            return { response, failure };
          },
        );
      const rejection = (failure: unknown) => () => reject(failure);
      const call = { ...routing, timeoutMs, signal: gone.signal, run, rejection };
      this.#network.carry(this.#clientSlot, slot, {
        arrive: () => this.#serve(machine, call, respond),
      });
    });
  }

  #serve(machine: Machine, call: OpenCall, respond: (response: Response) => void): void {
    const { process } = machine;
    const node = process?.node;
    if (process === undefined || node === undefined)
      return respond(call.rejection(new CallLostError("connection refused", "not-applied")));
    const lose = (powerLost: boolean): void => {
      if (!powerLost) respond(call.rejection(new CallLostError("connection reset", "unknown")));
    };
    const calls = this.#callsOf(process).add(lose);
    process.time.run(() =>
      this.#route(machine, node, call, (response) => {
        if (calls.delete(lose)) respond(response);
      }),
    );
  }

  /** Uses the router as the client port does. */
  #route(
    machine: Machine,
    { router }: Node,
    call: OpenCall,
    respond: (response: Response) => void,
  ): void {
    const { keyspace, kind, scope = "quorum", timeoutMs, signal } = call;
    const name = keyspace?.name ?? DEFAULT_KEYSPACE;
    let isHere = false;
    const runHere = (open: OpenReplica): boolean => {
      // The clients of a dropped keyspace must not enter the history of a new one with its name.
      if (open.services.keyspace?.().id !== keyspace?.id)
        respond(call.rejection(droppedError(name)));
      else void call.run(open, machine).then(({ response }) => respond(response));
      isHere = true;
      return true;
    };
    const local = router.local(name, scope);
    if (local !== undefined) return void runHere(local);
    router
      .forward(keyspace ?? name, {
        kind,
        scope,
        isCancelled: () => signal.aborted,
        context: () => ({ timeoutMs, requireLeader: false }),
        runHere,
        runOn: async (hop) => {
          const result = await this.#forward(machine, hop, call);
          if (typeof result === "string") return result;
          this.#marks.hit(keyspace ? "call forwarded" : "call to default forwarded");
          hop.shown?.(result.revision ?? 0);
          respond(result.response);
          return "ended";
        },
      })
      .then(
        (why = "lost") =>
          isHere || respond(call.rejection(new CallLostError(`the call is ${why}`, "unknown"))),
        (failure: unknown) => respond(call.rejection(failure)),
      );
  }

  /** Carries a call to another node and its response back. A lost message breaks the connection. */
  #forward(from: Machine, hop: Hop, call: OpenCall): Promise<Served | Attempt> {
    const sender = from.process?.time;
    const to = this.#machines.find(({ name }) => name === hop.node) as Machine;
    return new Promise((resolve) => {
      const fails = (): void => void sender?.timer(BREAK_MS, () => resolve("lost"));
      const reply = (result: Served | Attempt): void =>
        this.#network.carry(to.slot, from.slot, {
          arrive: () => sender?.run(() => resolve(result)),
          fails,
        });
      const arrive = (): void => {
        const { process } = to;
        if (process === undefined) return reply("unserved");
        const calls = this.#callsOf(process).add(fails);
        const serve = async (): Promise<void> => {
          const open = process.node?.router.accept(hop, call.scope ?? "quorum", hop.minRevision);
          const served = open && (await call.run(open, to));
          calls.delete(fails);
          reply(
            served?.failure instanceof ReplicaStoppedError ? "stopped" : (served ?? "unserved"),
          );
        };
        process.time.run(() => void serve());
      };
      this.#network.carry(from.slot, to.slot, { arrive, fails });
    });
  }

  /**
   * After a kill the operating system resets the connections. After a power loss the callers
   * receive nothing.
   */
  processEnded(process: Process, { powerLost }: { readonly powerLost: boolean }): void {
    const calls = this.#openCalls.get(process) ?? [];
    this.#openCalls.delete(process);
    for (const lose of calls) lose(powerLost);
  }

  #callsOf(process: Process): Set<(powerLost: boolean) => void> {
    const known = this.#openCalls.get(process);
    if (known !== undefined) return known;
    const calls = new Set<(powerLost: boolean) => void>();
    this.#openCalls.set(process, calls);
    return calls;
  }
}

/**
 * Returns the priority of a request that waits although the node has rejected one with a higher
 * priority.
 */
function keptInstead(
  failure: unknown,
  priority: Priority,
  admission: Admission,
): Priority | undefined {
  if (!QUEUE_FULL_ERRORS.has(failure)) return undefined;
  const lower = PRIORITIES.slice(PRIORITIES.indexOf(priority) + 1);
  return lower.find((other) => admission.waiting(other) !== 0);
}
