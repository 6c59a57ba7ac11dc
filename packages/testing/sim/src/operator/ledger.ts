import { fromByteString, type Millis, type Revision, toByteString } from "@holdfast/base";
import { pointQuery } from "@holdfast/protocol/commands";
import type { Destination } from "@holdfast/replica-host";
import type { Machine } from "../machine/machine.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import { ensure, Violation } from "../violation.ts";
import { SharedKeys } from "./shared-keys.ts";

const CALL_MS = 3_000;
const CALL = { timeoutMs: CALL_MS, requireLeader: false };
/** The mean time between two writes to a keyspace, in ms. */
const PAUSE_MS = 500;

export interface AcknowledgedWrite {
  readonly key: string;
  readonly revision: Revision;
  readonly machine: Machine;
  readonly sentAt: Millis;
}

/**
 * Writes new keys to one keyspace through all machines, and remembers the acknowledged ones. It
 * also runs the keyspace's {@link SharedKeys}.
 */
export class Ledger {
  readonly name: string;
  readonly writes: AcknowledgedWrite[] = [];
  readonly #cluster: SimulatedCluster;
  readonly #keyspace: Destination | undefined;
  readonly #excuses: ((write: AcknowledgedWrite) => boolean)[] = [];
  #shared: SharedKeys;
  /** The history that the lost machines continue during a recovery. */
  #sharedByLost: SharedKeys | undefined;
  #sent = 0;
  #isStopped = false;

  /** @param keyspace Default: `default`. */
  constructor(cluster: SimulatedCluster, keyspace?: Destination) {
    this.name = keyspace?.name ?? "default";
    this.#cluster = cluster;
    this.#keyspace = keyspace;
    this.#shared = new SharedKeys(cluster, cluster.machines, keyspace);
    this.#writeLater();
  }

  /** Stops all clients, and checks their histories. */
  stop(): void {
    this.#isStopped = true;
    this.#sharedByLost?.finish();
    this.#shared.finish();
  }

  /** Begins a new history without these machines, which have just been cut off. */
  lose(lost: readonly Machine[]): void {
    this.#sharedByLost = this.#shared;
    this.#shared = this.#shared.split(lost);
  }

  /** Checks the history of the lost machines. Call this just before they get empty disks. */
  regain(lost: readonly Machine[]): void {
    this.#sharedByLost?.finish();
    this.#sharedByLost = undefined;
    this.#shared.add(lost);
  }

  /** Lets a declared disaster lose these writes. */
  excuse(mayBeLost: (write: AcknowledgedWrite) => boolean): void {
    this.#excuses.push(mayBeLost);
  }

  async put(machine: Machine): Promise<void> {
    const { unary, timeline } = this.#cluster;
    const key = `write/${this.#sent++}`;
    const sentAt = timeline.now;
    const options = { lease: 0n, prevKv: false, ignoreValue: false, ignoreLease: false };
    const put = {
      kind: "put",
      key: fromByteString(key),
      value: new Uint8Array(0),
      ...options,
    } as const;
    const response = await unary.call(
      machine,
      CALL_MS,
      async (executor) => executor.run(put, CALL),
      {
        keyspace: this.#keyspace,
        kind: "write",
      },
    );
    ensure(
      "kind" in response && response.kind === "put",
      "liveness",
      () => `${this.name} has rejected a put`,
    );
    const { revision } = response;
    ensure(
      this.writes.every((write) => write.revision !== revision),
      "I55",
      () => `two writes to ${this.name} have the revision ${revision}`,
    );
    this.writes.push({ key, revision, machine, sentAt });
  }

  /** Writes through a machine, and then expects all writes without an excuse there. */
  async check(machine: Machine, invariant: string): Promise<void> {
    await this.put(machine);
    const expected = this.writes.filter((write) => !this.#excuses.some((excuse) => excuse(write)));
    const all = { ...pointQuery(fromByteString("\0")), rangeEnd: fromByteString("\0") };
    const response = await this.#cluster.unary.call(
      machine,
      CALL_MS,
      async (executor) => executor.run({ kind: "range", query: all }, CALL),
      { keyspace: this.#keyspace, kind: "read" },
    );
    const found = new Map(
      ("kvs" in response ? response.kvs : []).map(({ key, modRevision }) => [
        toByteString(key),
        modRevision,
      ]),
    );
    const missing = expected.find(({ key, revision }) => found.get(key) !== revision);
    ensure(
      missing === undefined,
      invariant,
      () =>
        `${this.name} has lost the acknowledged ${missing?.key} of revision ${missing?.revision}`,
    );
  }

  #writeLater(): void {
    const cluster = this.#cluster;
    const dice = cluster.stream("ledgers");
    cluster.timeline.after(dice.exponential(PAUSE_MS), () => {
      if (this.#isStopped) return;
      this.put(dice.pick(cluster.machines) as Machine).catch((failure: unknown) => {
        if (failure instanceof Violation) cluster.fail(failure);
      });
      this.#writeLater();
    });
  }
}
