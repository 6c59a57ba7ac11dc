import { fromByteString, HoldfastError, type Revision } from "@holdfast/base";
import type { Holdfast, TxnRequestOperation } from "@holdfast/client/core";
import type { AuthChange, OperationResult } from "@holdfast/protocol/commands";
import type { Dice } from "../dice.ts";
import type { PermissionChecker, RequiredPermission } from "../invariants/permission-checker.ts";
import type { Machine } from "../machine/machine.ts";
import { ProcessTime } from "../machine/process-time.ts";
import { ROOT } from "../plan/workload-plan.ts";
import { ensure } from "../violation.ts";
import { CallLostError } from "../wire/unary-wire.ts";
import { CallLoops } from "./call-loop.ts";
import { withIntruder } from "./session-intruder.ts";
import { connectClient, type Workload } from "./workload.ts";

const KEYS = ["user/1", "user/2", "user/3"] as const;
const RIGHTS = ["read", "write", "readwrite"] as const;
const PASSWORD = fromByteString("hash");
const CALL_MS = 5_000;
const PAUSE_MS = 100;

/**
 * SDK clients of users whose permissions and passwords change. After a change of the password, a
 * client logs in again. {@link PermissionChecker} checks the responses and the events of the
 * watches.
 */
export class UserClients {
  readonly #workload: Workload;
  readonly #dice: Dice;
  readonly #checker: PermissionChecker;
  readonly #time: ProcessTime;
  readonly #loops: CallLoops;
  readonly #users: readonly string[];
  #isStopped = false;

  constructor(workload: Workload, dice: Dice, checker: PermissionChecker) {
    this.#workload = workload;
    this.#dice = dice;
    this.#checker = checker;
    this.#time = new ProcessTime(workload.timeline);
    this.#loops = new CallLoops(workload, dice);
    this.#users = Array.from({ length: workload.plan.users }, (_, number) => `user ${number}`);
  }

  get openCalls(): number {
    return this.#loops.openCalls;
  }

  /** Creates the users, and turns authentication on. */
  async prepare(): Promise<void> {
    if (this.#users.length === 0) return;
    for (const user of [ROOT, ...this.#users]) {
      await this.#change({ action: "user-add", user, password: PASSWORD });
      if (user !== ROOT) await this.#change({ action: "role-add", role: user });
      await this.#change({ action: "user-grant", user, role: user });
    }
    await this.#change({ action: "enable", secret: PASSWORD });
  }

  start(): void {
    for (const user of this.#users) {
      const client = this.#connect(user);
      const failed = (_: string, { message }: HoldfastError): void =>
        this.#workload.note("a call of a user failed", 0, `${user}: ${message}`);
      this.#loops.begin({ nameOf: () => user, call: () => this.#act(user, client), failed });
      this.#loops.begin({ nameOf: () => user, call: () => this.#administer(user), failed });
      this.#watch(user, client).catch(this.#workload.failed);
    }
  }

  stop(): void {
    this.#isStopped = true;
    this.#loops.stop();
  }

  /** Without faults, every request must get the right response. */
  async check(): Promise<void> {
    for (const user of this.#users) {
      const client = this.#connect(user);
      for (const key of KEYS) {
        await this.#ask(user, [{ key, type: "read" }], () => client.get(key));
        await this.#ask(user, [{ key, type: "write" }], () => client.put(key, user));
      }
      await client.close();
    }
  }

  #connect(user: string): Holdfast {
    const { wire, watchWire } = this.#workload;
    const wires = {
      wire: withIntruder(wire, user, this.#dice, this.#workload.marks),
      watchWire: watchWire.as(user),
    };
    return connectClient(this.#workload, this.#dice, this.#time, CALL_MS, wires);
  }

  async #act(user: string, client: Holdfast): Promise<void> {
    if (this.#dice.chance(0.3)) {
      const key = this.#dice.pick(KEYS) as string;
      return this.#ask(user, [{ key, type: "read" }], () => client.get(key));
    }
    const needs: RequiredPermission[] = [];
    const then = [this.#step(needs)];
    return this.#ask(user, needs, () => client.txn({ then }));
  }

  /** Draws a step of a transaction, and adds what it needs. */
  #step(needs: RequiredPermission[]): TxnRequestOperation {
    const key = this.#dice.pick(KEYS) as string;
    if (this.#dice.chance(0.3))
      return { kind: "txn", then: [this.#step(needs)], else: [this.#step(needs)] };
    if (this.#dice.chance(0.3)) {
      needs.push({ key, type: "read" });
      return { kind: "get", key };
    }
    const previous = this.#dice.chance(0.3);
    needs.push({ key, type: "write" });
    if (previous) needs.push({ key, type: "read" });
    return { kind: "put", key, value: this.#loops.newValue(), previous };
  }

  async #ask(
    user: string,
    needs: readonly RequiredPermission[],
    request: () => Promise<unknown>,
  ): Promise<void> {
    const respond = this.#checker.begin(user, needs);
    try {
      await request();
      respond(true);
    } catch (error) {
      if (!(error instanceof HoldfastError) || error.code !== "PERMISSION_DENIED") throw error;
      respond(false);
      this.#workload.marks.hit("user rejected");
    }
  }

  async #watch(user: string, client: Holdfast): Promise<void> {
    const { marks, timeline } = this.#workload;
    while (!this.#isStopped) {
      const key = this.#dice.pick(KEYS) as string;
      try {
        for await (const { revision } of client.watch(key))
          this.#checker.received(user, key, revision);
      } catch (error) {
        if (!(error instanceof HoldfastError) || error.code === "VIOLATION") throw error;
        if (error.code === "WATCH_REFUSED") marks.hit("watch of a user rejected");
      }
      await timeline.pause(this.#dice.exponential(CALL_MS));
    }
  }

  /** Changes a permission of a user, or its password, which ends its tokens. */
  async #administer(user: string): Promise<void> {
    if (this.#dice.chance(0.2)) {
      await this.#change({ action: "user-password", user, password: PASSWORD });
      return;
    }
    const [key, type] = [
      this.#dice.pick(KEYS) as string,
      this.#dice.pick(RIGHTS) as (typeof RIGHTS)[number],
    ];
    const permission = { type, key: fromByteString(key), rangeEnd: new Uint8Array(0) };
    this.#checker.changing(user, key);
    const revision = await this.#change({ action: "role-grant", role: user, permission });
    this.#checker.changed(user, key, { type, revision });
  }

  /** Repeats a change until a node confirms it. Returns the revision of the store. */
  async #change(change: AuthChange): Promise<Revision> {
    while (true) {
      try {
        const result = await this.#propose(change);
        if (result.kind === "auth") return result.revision;
        // If the user or the role exists, an earlier attempt has succeeded.
        const isRepeated = result.kind === "failed" && result.failure.reason.endsWith("-exists");
        ensure(isRepeated, "I30", () => `a change of users failed: ${JSON.stringify(result)}`);
        return result.revision;
      } catch (error) {
        if (!(error instanceof HoldfastError) || error.code === "VIOLATION") throw error;
        await this.#workload.timeline.pause(PAUSE_MS);
      }
    }
  }

  #propose(change: AuthChange): Promise<OperationResult> {
    const { machines, timeline, unary } = this.#workload;
    const timeoutAt = timeline.now + CALL_MS;
    const machine = this.#dice.pick(machines) as Machine;
    return unary.call(machine, CALL_MS, async (_kv, _lease, _caller, server) => {
      // The caller has repeated this change already, so it would overwrite later ones.
      if (timeline.now >= timeoutAt) throw new CallLostError("the call timed out", "not-applied");
      const { replica, time } = server.process ?? {};
      if (replica === undefined || time === undefined)
        throw new CallLostError("connection refused", "not-applied");
      const call = { deadline: time.now() + CALL_MS, requireLeader: false, user: ROOT };
      return replica.propose({ kind: "auth", change }, call);
    });
  }
}
