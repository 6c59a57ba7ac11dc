import type { Counterexample, OperationText } from "./counterexample.ts";
import type { Verdict } from "./linearizable.ts";
import { timeText } from "./model.ts";

const ORDER_LINES = 15;
const OTHER_LINES = 25;

/** Describes a verdict, with the counterexample if it is illegal. */
export function explain(verdict: Verdict): string {
  const { operations, partitions, steps } = verdict;
  const size = `${counted(operations, "operation")}, ${counted(partitions, "partition")}, ${counted(steps, "step")}`;
  switch (verdict.kind) {
    case "legal":
      return `linearizable: ${size}`;
    case "illegal":
      return [`not linearizable: ${size}`, ...counterexampleLines(verdict.counterexample)].join(
        "\n",
      );
    case "unknown":
      return `no verdict, because the search reached ${verdict.exhausted}: ${size}; undecided: ${verdict.undecided.join(", ")}`;
  }
}

function counterexampleLines(found: Counterexample): readonly string[] {
  const { order, impossible, rejectedIn, others } = found;
  const shown = order.slice(-ORDER_LINES);
  const hidden = order.length - shown.length;
  const before = hidden === 0 ? found.initialState : (order[hidden - 1]?.state ?? "");
  const where = found.partition === "" ? "" : ` of ${JSON.stringify(found.partition)}`;
  const all = [...shown, impossible, ...others];
  const row = rowFor(all);
  return [
    `${counted(found.operations, "operation")}${where}; those that returned before time ${timeText(impossible.returned ?? 0)} have a legal order:`,
    `  ${hidden === 0 ? "initially" : `after ${counted(hidden, "other")}`}: ${before}`,
    ...shown.map((operation) => `  ${row(operation)}  ⇒ ${operation.state}`),
    "but no order explains the result of this operation:",
    `  ${row(impossible)}`,
    `  impossible in each state it could have found: ${rejectedIn.join(" | ")}`,
    ...(others.length === 0 ? [] : ["Other operations that were called before it returned:"]),
    ...others.slice(0, OTHER_LINES).map((operation) => `  ${row(operation)}`),
    ...(others.length > OTHER_LINES ? [`  and ${others.length - OTHER_LINES} more`] : []),
  ];
}

/** Aligns the columns. */
function rowFor(all: readonly OperationText[]): (operation: OperationText) => string {
  const timeWidth = Math.max(...all.map((operation) => span(operation).length));
  const clientWidth = Math.max(...all.map(({ client }) => String(client).length));
  return (operation) =>
    `${span(operation).padEnd(timeWidth)}  client ${String(operation.client).padEnd(clientWidth)}  ${operation.text}`;
}

function span({ called, returned }: OperationText): string {
  return `${timeText(called)} – ${timeText(returned)}`;
}

function counted(count: number, what: string): string {
  return `${count} ${what}${count === 1 ? "" : "s"}`;
}
