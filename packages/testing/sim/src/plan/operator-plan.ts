import type { Dice } from "../dice.ts";
import { withKeyspaces } from "./keyspace-plan.ts";
import { FAULT_KINDS, type FaultKind, type Plan } from "./plan.ts";

/** These faults destroy no data. In runs with an operator, only the operator does that. */
const FAULTS: readonly FaultKind[] = [
  "crash",
  "restart",
  "pause",
  "partition",
  "diskStall",
  "transfer",
];
const MACHINES = 5;
/** The clients of each keyspace. With few keys, a read often follows a recent write of its key. */
const SHARED_KEYS = { etcdClients: 3, keys: 2, thinkMs: 700, readShare: 0.6 };

/** Gives a plan five machines or two regions, named keyspaces, and procedures for an operator. */
export function withOperator(drawn: Plan, dice: Dice): Plan {
  const plan = withKeyspaces(drawn, dice);
  const nodes = dice.pick([3, 5, 5]);
  const standbys = dice.pick([0, MACHINES - nodes]);
  const procedures = [
    ...dice
      .shuffled(["replace", "drain", "scale", "rejoin", "upgrade", "recover", "recover"])
      .slice(0, 2),
    ...(dice.chance(0.3) ? ["restore"] : []),
  ];
  const beside = dice.pick(["replace", "recover", "recover"]);
  const regions = {
    nodes: 3,
    standbys: 3,
    spares: 0,
    procedures: dice.shuffled(["switch", beside]).join(" "),
  };
  const off = FAULT_KINDS.filter((kind) => !FAULTS.includes(kind)).map((kind) => [kind, undefined]);
  const layout = dice.chance(0.25)
    ? regions
    : { nodes, standbys, spares: MACHINES - nodes - standbys, procedures: procedures.join(" ") };
  return {
    ...plan,
    ...layout,
    procedures: dice.chance(0.2) ? `${layout.procedures} corrupt` : layout.procedures,
    workload: { ...plan.workload, ...SHARED_KEYS },
    addsFormats: false,
    backup: { ...plan.backup, isOn: false },
    faults: { ...plan.faults, ...Object.fromEntries(off) },
  };
}

/** The region of a machine. Only plans with a switch have regions. */
export function regionOf(slot: number, { procedures, nodes }: Plan): string | undefined {
  if (!procedures.includes("switch")) return undefined;
  return slot < nodes ? "east" : "west";
}
