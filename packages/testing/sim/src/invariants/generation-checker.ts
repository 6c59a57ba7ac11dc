import type { LogIndex } from "@holdfast/base";
import type { OpenReplica } from "@holdfast/replica-host";
import type { Machine, Process } from "../machine/machine.ts";
import { AgreementChecker } from "./agreement-checker.ts";

const CALL = { timeoutMs: 5_000, requireLeader: false };

interface Running {
  readonly machine: Machine;
  readonly process: Process;
  /** The checker of its keyspace in its node's generation; `undefined` until it is a member. */
  agreement: AgreementChecker | undefined;
  checkedUpTo: LogIndex;
}

/**
 * Checks I1 and I17 for each keyspace within each generation (decision 73). The nodes that a
 * recovery has left behind may use the same terms and indexes for other leaders and entries.
 *
 * A survivor takes its leadership and its applied entries into the new generation, so a recovery
 * must not contradict them.
 */
export class GenerationChecker {
  readonly #agreements = new Map<string, AgreementChecker>();
  readonly #running = new Map<OpenReplica, Running>();

  /** The number of terms with a leader, summed over all keyspaces and generations. */
  get elections(): number {
    return [...this.#agreements.values()].reduce((sum, { elections }) => sum + elections, 0);
  }

  /** The highest applied index of any keyspace. */
  get applied(): LogIndex {
    return Math.max(0, ...[...this.#agreements.values()].map(({ applied }) => applied));
  }

  /** Call this with each replica before it starts. */
  add(machine: Machine, open: OpenReplica): void {
    const { process } = machine;
    if (process === undefined) return;
    this.#running.set(open, { machine, process, agreement: undefined, checkedUpTo: 0 });
  }

  /** Call this often, and before a process ends. */
  observeAll(): void {
    for (const open of this.#running.keys()) this.observe(open);
  }

  /** Call this after each change of a replica's status, so that no leadership is missed. */
  observe(open: OpenReplica): void {
    const running = this.#running.get(open);
    if (running === undefined) return;
    const { machine, process } = running;
    if (machine.process !== process) return void this.#running.delete(open);
    const status = open.replica.status();
    if (status.role === "stopped") this.#running.delete(open);
    const { node } = process;
    // A superseded node announces the generation that has replaced its own.
    if (status.clusterId !== undefined && node && node.supersededReason === undefined) {
      const agreement = this.#agreementOf(status.clusterId, node.endpoint.identity().generation);
      if (agreement !== running.agreement) running.checkedUpTo = 0;
      running.agreement = agreement;
    }
    if (running.agreement === undefined) return;
    const name = `${open.name} on ${machine.name}`;
    running.agreement.checkStatus(name, status);
    running.checkedUpTo = running.agreement.checkHashes(name, open.replica, running.checkedUpTo);
  }

  /**
   * Lets each replica hash its whole state, and compares those of the same index. Equal entries
   * alone do not prove equal states.
   *
   * @param compared Called for each hash that equals an earlier one of the same index.
   * @param failed Called with a violation.
   */
  compareStates(compared: () => void, failed: (violation: unknown) => void): void {
    for (const [open, running] of this.#running) {
      running.process.time.run(() => {
        this.#compareState(open, running).then((isCompared) => isCompared && compared(), failed);
      });
    }
  }

  async #compareState(open: OpenReplica, running: Running): Promise<boolean> {
    const { name, replica, services } = open;
    const { applied } = replica.status();
    // A replica may be stopped, or not serve yet.
    const found = await services.maintenance.hash(CALL).catch(() => undefined);
    const { agreement, machine } = running;
    if (found === undefined || replica.status().applied !== applied) return false;
    return agreement?.checkState(`${name} on ${machine.name}`, applied, found.hash) === true;
  }

  #agreementOf(group: number, generation = ""): AgreementChecker {
    const key = `${group} ${generation}`;
    const agreement = this.#agreements.get(key) ?? new AgreementChecker();
    this.#agreements.set(key, agreement);
    return agreement;
  }
}
