import type { Placement } from "@holdfast/client";
import { printable } from "../output/printable.ts";

/** Returns one line for each absent keyspace. */
export function absentLines({ absent = [] }: Placement): string {
  const lines = absent.map(({ name, reason, users = [] }) => {
    const rejected = users.length === 0 ? "" : `; rejected users: ${printable(users.join(", "))}`;
    return `absent: ${name} was ${reason === "dropped" ? "dropped" : "not restored"}${rejected}; restore it, or run holdfast keyspace forget ${name}\n`;
  });
  return lines.join("");
}
