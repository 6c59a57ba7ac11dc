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

/** Gives a plan five machines, named keyspaces, and procedures for an operator. */
export function withOperator(drawn: Plan, dice: Dice): Plan {
  const plan = withKeyspaces(drawn, dice);
  const nodes = dice.pick([3, 5, 5]);
  const standbys = dice.pick([0, MACHINES - nodes]);
  const procedures = [
    ...dice.shuffled(["replace", "drain", "scale", "upgrade", "recover", "recover"]).slice(0, 2),
    ...(dice.chance(0.3) ? ["restore"] : []),
  ];
  const off = FAULT_KINDS.filter((kind) => !FAULTS.includes(kind)).map((kind) => [kind, undefined]);
  return {
    ...plan,
    nodes,
    standbys,
    spares: MACHINES - nodes - standbys,
    procedures: procedures.join(" "),
    addsFormats: false,
    backup: { ...plan.backup, isOn: false },
    faults: { ...plan.faults, ...Object.fromEntries(off) },
  };
}
