import { expect, test } from "vitest";
import { type AcknowledgedWrite, WriteJournal } from "./write-probe.ts";

const write = (node: string, startedAt: number): AcknowledgedWrite => ({
  node,
  key: `${node}/${startedAt}`,
  value: "v",
  startedAt,
  acknowledgedAt: startedAt + 1,
});

test("the next write starts after the kill, at another node", async () => {
  const journal = new WriteJournal();
  const next = journal.next({ since: 10, exceptNode: "n1" });

  journal.add(write("n2", 9));
  journal.add(write("n1", 11));
  journal.add(write("n3", 12));
  journal.add(write("n2", 13));

  expect(await next).toMatchObject({ node: "n3", startedAt: 12 });
  expect(journal.size).toBe(4);
});
