import type { Mutant } from "./mutant.ts";

/** One node with few clients, then many faults of whole clusters. */
const DISASTERS: NonNullable<Mutant["focus"]> = {
  nodes: 1,
  standbys: 0,
  backup: { isOn: true, disasters: 4, isAppendOnly: false },
};

/** Short intervals, so that objects are merged and expire. */
const SHORT_LIVED: NonNullable<Mutant["focus"]> = {
  ...DISASTERS,
  backup: {
    ...DISASTERS.backup,
    snapshotEveryMs: 8_000,
    retentionMs: 15_000,
    lossProbability: 0.1,
  },
};

/** Long intervals, so that a wrong history stays until a restore reads it. */
const LONG_LIVED: NonNullable<Mutant["focus"]> = {
  ...DISASTERS,
  backup: { ...DISASTERS.backup, snapshotEveryMs: 3_600_000, retentionMs: 3_600_000 },
};

const BUGS: readonly (Omit<Mutant, "seeds"> & { readonly seeds?: number })[] = [
  {
    name: "backup-restore-shifts-the-indexes-of-split-entries",
    file: "store/backup/src/restored-state.ts",
    code: "await state.applyUpTo(entry, this.#revision);",
    // A dynamic import would take real time, so the run would depend on the machine's load.
    instead: `const require = process.getBuiltinModule("module").createRequire(import.meta.url);
      const { batchOfEntry, decodeBatch, encodeBatch } = require("@holdfast/protocol/commands");
      const left = () => this.#revision - state.point.revision;
      const apply = (payload) => state.apply([{ ...entry, index: state.applied + 1, payload }]);
      const batch = entry.kind === "commands" ? decodeBatch(batchOfEntry(entry.payload)) : undefined;
      if (batch === undefined || batch.operations.length <= left()) await apply(entry.payload);
      else for (let at = 0; at < batch.operations.length && left() > 0; ) {
        const operations = batch.operations.slice(at, at + left());
        await apply(encodeBatch({ ...batch, firstSequence: batch.firstSequence + at, operations }));
        at += operations.length;
      }`,
    seenBy: ["I31", "I32"],
    quick: true,
  },
  {
    name: "backup-restore-takes-the-cluster-that-wrote-last",
    file: "store/backup/src/archive/choose-history.ts",
    code: "const chosen = ",
    instead: "const chosen = named.toSorted((a, b) => b.newest?.time - a.newest?.time)[0] ?? ",
    seenBy: ["I34"],
    quick: true,
  },
  {
    name: "backup-restore-does-not-cut-the-last-entry",
    file: "store/state-machine/src/state-machine.ts",
    code: "this.#revision.revision >= last",
    instead: "false",
    seenBy: ["I31"],
  },
  {
    name: "backup-restore-ends-silently-at-a-gap",
    file: "store/backup/src/archive/history.ts",
    code: "(place?.after ? end.last >= place.after.last : isNewest)",
    instead: "true",
    seenBy: ["I31", "I57"],
  },
  {
    name: "backup-restore-guesses-the-times-of-an-outage",
    file: "store/backup/src/restored-state.ts",
    code: "time - since <= UNKNOWN_MS_MAX",
    instead: "true",
    seenBy: ["I57"],
    seeds: 200,
    focus: {
      ...DISASTERS,
      backup: { isOn: true, disasters: 0, lossProbability: 0, retentionMs: 3_600_000 },
      faults: { backupTarget: 5_000 },
      workload: { clients: 1, thinkMs: 500 },
    },
  },
  {
    name: "backup-restore-mixes-two-histories",
    file: "store/backup/src/restored-state.ts",
    code: "this.#read.hash !== object.hash",
    instead: "false",
    seenBy: ["I31"],
    seeds: 200,
  },
  {
    name: "backup-restore-adds-a-constant-to-the-revision",
    file: "shared/base/src/start-revision.ts",
    code: "const byClock = ",
    instead: "return highest + MARGIN; const byClock = ",
    seenBy: ["I35"],
  },
  {
    name: "backup-is-healthy-without-a-snapshot",
    file: "store/backup/src/archive-writer.ts",
    code: "if (progress.restorable >= progress.needed)",
    instead: "if (true)",
    seenBy: ["I32"],
  },
  {
    name: "backup-does-not-notice-lost-objects",
    file: "store/backup/src/archive-writer.ts",
    code: "progress.restorable = restorable;",
    instead: "progress.restorable = restorable && Infinity;",
    seenBy: ["I32"],
  },
  {
    name: "backup-continues-a-history-after-going-back-in-time",
    file: "store/backup/src/compare-history.ts",
    code: "const { newest } = history;",
    instead: 'return "prefix"; const { newest } = history;',
    seenBy: ["I32", "I33", "liveness"],
    focus: LONG_LIVED,
  },
  {
    name: "backup-removes-the-parts-of-a-lost-merge",
    file: "store/backup/src/archive-maintenance.ts",
    code: "(await store.list(name)).includes(name)",
    instead: "true",
    seenBy: ["I33"],
    focus: SHORT_LIVED,
  },
  {
    name: "backup-trusts-the-remains-of-an-upload",
    file: "store/backup/src/archive/failed-uploads.ts",
    code: "await checkObject(object, store.read(name));",
    instead: "",
    seenBy: ["I32", "I33"],
    focus: SHORT_LIVED,
  },
  {
    name: "backup-retention-keeps-only-the-newest-snapshot",
    file: "store/backup/src/archive/history.ts",
    code: "const oldest = this.oldestNeeded(ageOf, retentionMs);",
    instead: "retentionMs = 0; const oldest = this.oldestNeeded(ageOf, retentionMs);",
    seenBy: ["I33"],
    focus: SHORT_LIVED,
  },
  {
    name: "backup-retention-trusts-the-wall-clock",
    file: "store/backup/src/archive-maintenance.ts",
    code: "this.#ages.of(each)",
    instead: "this.#host.wallTime() - each.time",
    seenBy: ["I33"],
    focus: SHORT_LIVED,
  },
  {
    name: "backup-restore-trusts-the-date-of-a-snapshot",
    file: "store/backup/src/archive/history.ts",
    code: "!precedes(snapshot, time, place)",
    instead: "snapshot.time > time",
    seenBy: ["I57"],
    seeds: 200,
    focus: {
      ...DISASTERS,
      backup: { ...LONG_LIVED.backup, snapshotEveryMs: 8_000, lossProbability: 0 },
    },
  },
];

/** Mutants of the continuous backup. */
export const BACKUP_MUTANTS: readonly Mutant[] = BUGS.map((bug) => ({
  from: "decision 43",
  seeds: 60,
  focus: DISASTERS,
  ...bug,
}));
