/** Tests of etcd with a common reason. */
export interface Exception {
  readonly why: string;
  /**
   * Names such as `e2e/TestName/subtest`. A name includes its subtests, and `*` matches any text.
   */
  readonly tests: readonly string[];
}

export type Outcome = "PASS" | "FAIL" | "SKIP";

/** Whether a name of {@link Exception.tests} includes this test. */
export function includes(pattern: string, test: string): boolean {
  const source = pattern.replace(/[^\w*]/g, "\\$&").replaceAll("*", ".*");
  return new RegExp(`^${source}(/|$)`).test(test);
}

/**
 * Returns the cases in the output of `go test -v`: tests and subtests that have no subtests, or
 * that failed although none of their subtests did. A case that did not end has failed. Of several
 * runs of a case, the last one counts.
 */
export function outcomesIn(log: string, test: string): ReadonlyMap<string, Outcome> {
  const all = new Map<string, Outcome>([[test, "FAIL"]]);
  for (const [, outcome = "FAIL", name = ""] of log.matchAll(
    /(?:=== RUN +|--- (PASS|FAIL|SKIP): )(Test\S+)/g,
  )) {
    all.set(name, outcome as Outcome);
  }
  const isCase = ([name, outcome]: readonly [string, Outcome]): boolean =>
    ![...all].some(
      ([other, its]) => other.startsWith(`${name}/`) && (outcome !== "FAIL" || its === "FAIL"),
    );
  return new Map([...all].filter(isCase));
}

/** Whether a run failed without finding anything wrong with the server, so it may be retried. */
export function isInconclusive(log: string): boolean {
  // Some tests delete the data directory without waiting for the server to exit.
  if (log.includes("TempDir RemoveAll cleanup")) return !log.includes("Error Trace:");
  // TestCtlV3ConsistentMemberList restarts the server in a loop. A node opens its port last
  // (decision 40), so etcdctl's reconnect backoff can miss every period in which it is open.
  return log.includes("Checked the member list 0 times") && log.split("Error Trace:").length === 2;
}

/** Returns a line for each case that failed without being listed, or is listed and did not fail. */
export function surprisesIn(
  outcomes: ReadonlyMap<string, Outcome>,
  failures: readonly Exception[],
): readonly string[] {
  return [...outcomes]
    .filter(([name, outcome]) => isListed(name, failures) !== (outcome === "FAIL"))
    .map(([name, outcome]) => `unexpected ${outcome}: ${name}`);
}

export function isListed(test: string, exceptions: readonly Exception[]): boolean {
  return exceptions.some(({ tests }) => tests.some((pattern) => includes(pattern, test)));
}
