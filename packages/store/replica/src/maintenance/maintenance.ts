import { FIRST_GROUP } from "@holdfast/base";
import { HistorySurvey, rowLayout } from "@holdfast/state-machine";
import { QuotaMonitor } from "../disk-space/quota.ts";
import type { StateSize } from "../disk-space/state-size.ts";
import type { Member } from "../member.ts";
import type { NodeBudgets } from "../node-budgets.ts";
import type { ReplicaDeps } from "../replica-options.ts";
import { AutoCompaction } from "./auto-compaction.ts";
import { SessionExpiry } from "./session-expiry.ts";
import { TableCheck } from "./table-check.ts";

/**
 * The regular work that keeps the replicated state small and intact. Most of it runs on the
 * leader only.
 */
export class Maintenance {
  readonly #tasks: readonly { start(): void; stop(): void }[];
  readonly compaction: AutoCompaction;
  readonly quota: QuotaMonitor;

  /** @param size Returns the size of the active state. */
  constructor(
    member: Member,
    budgets: NodeBudgets,
    size: () => StateSize | undefined,
    { directories: { revisionTimes }, diskSpace }: Pick<ReplicaDeps, "directories" | "diskSpace">,
  ) {
    const { context, core, state, session, diskSpace: disks } = member;
    this.compaction = new AutoCompaction(context, core, state, session, revisionTimes);
    this.quota = new QuotaMonitor({
      ...context,
      core,
      state,
      session,
      size,
      diskSpace,
      disks,
      budgets,
      abortSnapshots: (scope) => member.abortSnapshots(scope),
      isSnapshotTooLarge: () =>
        core.isLeader && member.snapshotProgress().some((one) => one.missingBytes !== undefined),
      planCompaction: async (share, upTo) => {
        const range = { after: state.machine.compactRevision, upTo };
        const survey = new HistorySurvey(rowLayout(FIRST_GROUP), context.random, range);
        // Each step is a read of its own, so the survey pins no files and yields to clients.
        while (await state.read(() => survey.advance()));
        return survey.compactionFor(share);
      },
    });
    this.#tasks = [
      new TableCheck(context, () => state.files.engine, budgets.tableChecks),
      new SessionExpiry(context, core, state, session),
      this.compaction,
      this.quota,
    ];
  }

  start(): void {
    for (const task of this.#tasks) task.start();
  }

  stop(): void {
    for (const task of this.#tasks) task.stop();
  }
}
