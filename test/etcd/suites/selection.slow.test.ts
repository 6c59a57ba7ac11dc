import { expect, test } from "vitest";
import { requireTool } from "../../support/require-tool.ts";
import { hasPinnedEtcd } from "../etcd-tools.ts";
import { main } from "./main.ts";
import { hasNamespaces } from "./suite-runner.ts";

/** Short tests whose deadlines a busy machine meets. The last one is an expected failure. */
const SELECTION = [
  "common/TestAuthRevisionConsistency",
  "common/TestAuthTxn",
  "e2e/TestCtlV3AuthCertCN",
  "e2e/TestCtlV3MemberAdd",
  "e2e/TestCtlV3WatchClientTLS",
  "e2e/TestEtcdUnixPeers",
  "robustness/TestValidators",
  "e2e/TestCtlV3GetFormat",
];

test("a selection of etcd's own tests has the expected results", {
  timeout: 900_000,
}, async (context) => {
  for (const tool of ["go", "etcd"]) requireTool(tool, context);
  context.skip(!hasPinnedEtcd(), "needs npm run build:etcd");
  context.skip(!hasNamespaces(), "needs namespaces: run as root on Linux");

  // The rate depends on the machine.
  expect(await main(["--min-rate=0", ...SELECTION])).toBe(0);
});
