import { expect, test } from "vitest";
import { newCommandRunner } from "../scenarios/commands.ts";

test("a member that has committed more than its leader gets entries again, which reveal the conflict", () => {
  const run = newCommandRunner();
  const runAll = (...commands: string[]): readonly string[] => commands.flatMap(run);
  /** Sends a probe to n3, which is lost. */
  const probe = (): string | undefined => {
    const lines = runAll("wait 100", "tick n1", "deliver heartbeat-request");
    const sent = [...lines, ...runAll("deliver heartbeat-response")];
    run("drop append-request n1->n3");
    return sent.find((line) => line.startsWith("n1->n3 append-request"));
  };
  runAll("cluster n1 n2 n3", "elect n1", "propose n1 x", "disconnected n1 n3");
  run("drop append-request n1->n3");
  probe();
  expect(probe()).not.toContain("2t1 x");

  run("send n3->n1 append-accepted term=1 epoch=2 match=9");

  expect(probe()).toContain("2t1 x");
});
