import { resolveRaftOptions } from "@holdfast/raft";
import { FAULT_KINDS, type FaultPlan, type PlanFocus } from "../plan/plan.ts";
import type { Mutant } from "./mutant.ts";

const NO_FAULTS = Object.fromEntries(FAULT_KINDS.map((kind) => [kind, undefined]));

function only(faults: Partial<FaultPlan>): PlanFocus {
  // The final upgrade would restart a stopped sender, and so hide the loss of the quorum.
  const builds = { addsFormats: false };
  // Stores are lost only while all members have applied everything, so the load is light.
  const workload = {
    ...{ clients: 1, etcdClients: 1, concurrency: 1, thinkMs: 300, readShare: 0.2 },
    ...{ leaseClients: 0, lockClients: 0, bankClients: 0, valueBytesMax: 1_000 },
  };
  // A wiped node needs a snapshot only if the log is short.
  const raft = resolveRaftOptions({ trailingBytes: 500 });
  return {
    nodes: 3,
    standbys: 0,
    spares: 0,
    builds,
    raft,
    workload,
    faults: { ...NO_FAULTS, ...faults },
  };
}

/** Two of three stores are bad at once, so any further fault could stop the cluster. */
export const CORRUPT_SENDER: PlanFocus = only({ corruptSender: 3_000 });
const POWER_CUTS = only({ wipe: 2_000, crash: 2_000, powerShare: 1 });
const STAGED = "storage/src/checkpoint/staged-checkpoint.ts";

const BUGS: readonly Omit<Mutant, "seeds">[] = [
  {
    name: "transfer-received-files-are-not-verified",
    file: "storage/src/checkpoint/checkpoint-verifier.ts",
    code: "await this.#verifyValues(file);",
    instead: ";",
    focus: CORRUPT_SENDER,
    seenBy: ["I69"],
  },
  {
    name: "transfer-the-receiver-does-not-report-corruption",
    file: "store/replica/src/snapshot/snapshot-fetcher.ts",
    code: "await this.#reportCorruption();",
    instead: ";",
    focus: CORRUPT_SENDER,
    seenBy: ["I69"],
  },
  {
    name: "transfer-the-sender-does-not-verify-its-files",
    file: "store/replica/src/snapshot/served-snapshot.ts",
    code: "await verifier.verifyFile(file);",
    instead: ";",
    focus: CORRUPT_SENDER,
    seenBy: ["I69"],
  },
  {
    name: "transfer-a-corrupted-sender-stops-before-the-quorum-can-spare-it",
    file: "store/replica/src/replica.ts",
    code: "if (!rebuild.mayBeNeeded)",
    instead: "if (true)",
    focus: CORRUPT_SENDER,
    seenBy: ["liveness"],
  },
  {
    name: "transfer-the-leader-lets-a-needed-member-leave",
    file: "store/replica/src/healing/leave-requests.ts",
    code: "if (!this.#canSpare(from, index))",
    instead: "if (false)",
    focus: CORRUPT_SENDER,
    seenBy: ["liveness"],
  },
  {
    name: "transfer-received-files-are-not-synced",
    file: STAGED,
    code: "await open.file.sync();",
    instead: "",
    focus: POWER_CUTS,
    seenBy: ["stop"],
  },
  {
    name: "transfer-the-names-of-received-files-are-not-synced",
    file: STAGED,
    code: "await files.syncDirectory(directory);",
    instead: "",
    focus: POWER_CUTS,
    seenBy: ["stop"],
  },
];

export const TRANSFER_MUTANTS: readonly Mutant[] = BUGS.map((bug) => ({
  ...bug,
  from: "decision 7",
  hasValueFiles: true,
  seeds: 20,
}));
