import { randomBytes } from "node:crypto";
import { RequestError } from "@holdfast/client";
import { eventually, startCluster } from "@holdfast/testkit";
import { type Separation, Tenants } from "../load/tenants.ts";
import type { Shown } from "../practice.ts";

const TENANTS = 2;
const PER_SECOND = 50;
const QUOTA_BYTES = 4 * 1024 * 1024;
const VALUE_BYTES = 512 * 1024;

/** One tenant writes until its quota stops it. No write of the others may fail. */
export async function showFullQuota(
  print: (line: string) => void,
  separation: Separation = "keyspaces",
): Promise<Shown> {
  await using cluster = await startCluster({ limits: { quotaBytes: QUOTA_BYTES } });
  await using tenants = new Tenants(cluster, separation);
  await using greedy = await tenants.connect(await tenants.add("greedy"));
  await tenants.addWriting(TENANTS, PER_SECOND);
  print("one tenant exceeds its quota");
  let files = 0;
  await eventually(
    () =>
      greedy.put(`files/${files++}`, randomBytes(VALUE_BYTES)).then(
        () => false,
        (failure: unknown) => failure instanceof RequestError && failure.code === "NO_SPACE",
      ),
    { within: 60_000, what: "a full quota" },
  );
  // Each writer makes one more write before it stops.
  const { found, isCorrect } = await tenants.finish();
  return {
    did: `one tenant exceeds its quota while ${TENANTS} others write`,
    found: `its writes were rejected; the others had ${found}`,
    isCorrect,
    budgets: [],
    outcomes: [],
  };
}
