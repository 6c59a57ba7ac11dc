import { FIRST_GROUP, type RowWriter, type Steps } from "@holdfast/base";
import { encodeBatch, type Operation, type OperationResult } from "@holdfast/protocol/commands";
import type { RaftStatus } from "@holdfast/raft";
import { StateMachine } from "@holdfast/state-machine";
import { LeaseKeeper } from "../src/leases/lease-keeper.ts";
import { ManualTime } from "./manual-time.ts";
import { testContext } from "./test-context.ts";

export const ELECTION_MS = 1000;
const SESSION = new Uint8Array(16).fill(7);
const NO_ROWS: RowWriter = {
  put: () => undefined,
  delete: () => undefined,
  publish: () => undefined,
};

/**
 * A lease keeper and a state machine without keys. Proposals are applied at once, unless the
 * fixture is `held`.
 */
export class LeaseFixture {
  readonly time: ManualTime = new ManualTime();
  machine: StateMachine = machineWithoutRows();
  readonly keeper: LeaseKeeper;
  /** The term that the member leads; `undefined` if it is not the leader. */
  ledTerm: number | undefined = 1;
  held = false;
  /** Whether a majority has reported its wall clocks. */
  hasClocks = true;
  readonly proposed: Operation[] = [];
  #sequence = 1;
  #release: (() => void)[] = [];

  constructor() {
    this.keeper = new LeaseKeeper(
      {
        ...testContext({ clock: this.time, eventLoop: this.time, electionTimeoutMs: ELECTION_MS }),
        clusterClock: { earliest: () => (this.hasClocks ? this.time.now() : undefined) },
      },
      this,
      this,
      { propose: (operation) => this.#propose(operation) },
    );
    this.keeper.start();
    this.#apply({ kind: "session-open" }, 1);
  }

  get isLeader(): boolean {
    return this.ledTerm !== undefined;
  }

  get term(): number {
    return this.ledTerm ?? 0;
  }

  status(): RaftStatus {
    return { term: this.ledTerm, lastIndex: this.machine.applied.index } as RaftStatus;
  }

  /** Applies an operation in an entry of the leader's term. */
  apply(operation: Operation): OperationResult {
    return this.#apply(operation, this.ledTerm ?? this.machine.applied.term);
  }

  grant(id: bigint, ttlSeconds: number): void {
    this.apply({ kind: "lease-grant", id, ttlSeconds });
  }

  renew(...ids: readonly bigint[]): void {
    this.apply({ kind: "lease-renew", ids });
  }

  /** Applies the first entry of a new leader. */
  noop(term: number): void {
    const index = this.machine.applied.index + 1;
    drive(this.machine.apply({ index, term, payload: undefined }));
  }

  has(id: bigint): boolean {
    return this.machine.leases.find(id) !== undefined;
  }

  /** Applies the held proposals. */
  release(): void {
    this.held = false;
    for (const proceed of this.#release.splice(0)) proceed();
  }

  async #propose(operation: Operation): Promise<OperationResult> {
    this.proposed.push(operation);
    if (this.held) await new Promise<void>((proceed) => this.#release.push(proceed));
    return this.apply(operation);
  }

  #apply(operation: Operation, term: number): OperationResult {
    const firstSequence = this.#sequence++;
    const index = this.machine.applied.index + 1;
    const batch = { session: SESSION, firstSequence, ackedBelow: firstSequence };
    const payload = encodeBatch({ ...batch, operations: [operation] });
    return drive(this.machine.apply({ index, term, payload }))[0] as OperationResult;
  }
}

function machineWithoutRows(): StateMachine {
  const machine = new StateMachine({ group: FIRST_GROUP, writer: NO_ROWS });
  drive(machine.open());
  return machine;
}

function drive<Result>(steps: Steps<Result>): Result {
  let step = steps.next();
  while (step.done !== true) step = steps.next(step.value.kind === "rows" ? [undefined] : []);
  return step.value;
}
