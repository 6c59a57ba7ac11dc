import {
  type ByteString,
  FIRST_GROUP,
  fromByteString,
  type Row,
  type RowNeed,
  type RowResponse,
  type RowScan,
  type Steps,
} from "@holdfast/base";
import {
  type decodeQueries,
  encodeBatch,
  isReadRejection,
  type Operation,
  type OperationResult,
  pointQuery,
  type RangeOutcome,
} from "@holdfast/protocol/commands";
import { rangeSteps, SESSIONS_MAX, StateMachine } from "@holdfast/state-machine";

const LEADER_SESSION: Uint8Array = new Uint8Array(16).fill(0xee);

/** The real state machine with its rows in memory. Each batch is one log entry. */
export class MemoryMachine {
  readonly #rows = new Map<ByteString, Uint8Array>();
  readonly #machine: StateMachine;
  #index = 0;
  #leaderSequence = 1;

  constructor() {
    this.#machine = new StateMachine({
      group: FIRST_GROUP,
      writer: {
        put: (key, value) => void this.#rows.set(key, value),
        delete: (key) => void this.#rows.delete(key),
        publish: () => undefined,
      },
    });
    this.#run(this.#machine.open());
    this.#open(LEADER_SESSION);
  }

  /** Applies an encoded batch as the next committed entry. */
  apply(payload: Uint8Array): readonly OperationResult[] {
    this.#index += 1;
    return this.#run(this.#machine.apply({ index: this.#index, term: 1, payload }));
  }

  read(asked: ReturnType<typeof decodeQueries>): readonly RangeOutcome[] {
    if ("of" in asked) throw new Error("tests of queues need a node");
    const queries = "kind" in asked ? asked.keys.map(fromByteString).map(pointQuery) : asked;
    const { point, layout } = this.#machine;
    return queries.map((query) => this.#run(rangeSteps(query, point, layout)));
  }

  /** The version of a key; 0 if it does not exist. */
  versionOf(key: string): number {
    const [response] = this.read([pointQuery(new TextEncoder().encode(key))]);
    if (response === undefined || isReadRejection(response))
      throw new Error(`${key} cannot be read`);
    return response.kvs[0]?.version ?? 0;
  }

  /** The number of open sessions. */
  get sessions(): number {
    return this.#machine.sessionCount;
  }

  /** Opens as many sessions as the cluster allows. */
  fillSessions(): void {
    const session = new Uint8Array(16);
    const view = new DataView(session.buffer);
    for (let n = this.sessions; n < SESSIONS_MAX; n++) {
      view.setUint32(0, n + 1);
      this.#open(session.slice());
    }
  }

  /** Expires all open sessions, as a leader does with idle ones. */
  expireSessions(): void {
    const idle = this.#machine.sessionsIdleSince(this.#index, SESSIONS_MAX);
    const sessions = idle.map(({ session }) => ({
      session: fromByteString(session),
      idleSince: this.#index,
    }));
    this.#propose({ kind: "session-expire", sessions });
  }

  enableAuthentication(): void {
    const root = { user: "root", role: "root" };
    const secret = new Uint8Array(32);
    this.#propose({ kind: "auth", change: { action: "user-add", ...root, password: secret } });
    this.#propose({ kind: "auth", change: { action: "role-add", ...root } });
    this.#propose({ kind: "auth", change: { action: "user-grant", ...root } });
    this.#propose({ kind: "auth", change: { action: "enable", secret } });
  }

  disableAuthentication(): void {
    this.#propose({ kind: "auth", change: { action: "disable" }, user: "root" });
  }

  #propose(operation: Operation): void {
    this.#leaderSequence += 1;
    const firstSequence = this.#leaderSequence;
    const batch = { session: LEADER_SESSION, firstSequence, ackedBelow: firstSequence };
    this.apply(encodeBatch({ ...batch, operations: [operation] }));
  }

  #open(session: Uint8Array): void {
    const operations = [{ kind: "session-open" }] as const;
    this.apply(encodeBatch({ session, firstSequence: 1, ackedBelow: 1, operations }));
  }

  #run<Result>(steps: Steps<Result>): Result {
    let step = steps.next();
    while (step.done !== true) step = steps.next(this.#respond(step.value));
    return step.value;
  }

  #respond(need: RowNeed): RowResponse {
    if (need.kind === "rows") return need.keys.map((key) => this.#rows.get(key));
    return need.kind === "scan" ? this.#scan(need.scan) : undefined;
  }

  #scan({ from, to, limit, reverse, keysOnly }: RowScan): readonly Row[] {
    const keys = [...this.#rows.keys()].filter((key) => key >= from && key < to).sort();
    if (reverse === true) keys.reverse();
    return keys.slice(0, limit).map((key) => ({
      key,
      value: keysOnly === true ? new Uint8Array() : (this.#rows.get(key) ?? new Uint8Array()),
    }));
  }
}
