import { KNOWN_DIFFERENCES } from "./known-differences.ts";

/** Returns the rows of the table in docs/reference/compatibility.md. `COMPARE=print` prints them. */
export function differenceRows(): string {
  const rows = KNOWN_DIFFERENCES.map(
    ({ where, etcd, holdfast, why }) => `| ${where} | ${etcd} | ${holdfast} | ${why} |`,
  );
  return ["| where | etcd | Holdfast | why |", "| --- | --- | --- | --- |", ...rows].join("\n");
}
