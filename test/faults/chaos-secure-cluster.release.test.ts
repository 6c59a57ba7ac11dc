import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { TrialCertificates } from "../security/trial-certificates.ts";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const certificates = await TrialCertificates.create();
const { caFile: trustedCaFile } = certificates;
const root = await certificates.issue("root");
certificates.use(root);

const client = { ...root, trustedCaFile, clientCertAuth: true };
const cluster = sharedCluster({ enableFaults: true, tls: { client } });

test("a scenario runs on a cluster with TLS and users", async () => {
  const { directory, endpoints } = cluster();
  const run = (...args: readonly string[]) =>
    holdfast([...args, "--endpoints", endpoints.join(",")], { cwd: directory });
  expect(await run("user", "add", "root:secret")).toMatchObject({ code: 0 });
  expect(await run("auth", "enable")).toMatchObject({ code: 0 });
  const file = join(directory, "scenario.yaml");
  const step = "{ do: faults, on: follower, forMs: 200, faults: { disk: { delayMs: 5 } } }";
  await writeFile(file, `{ what: a test, steps: [${step}], budgets: { gapMs: 30000 } }`);

  const result = await run("chaos", "run", file, "--user", "root:secret");

  expect(result).toMatchObject({ code: 0, stderr: "" });
});
