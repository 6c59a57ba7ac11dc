import { expect, test } from "vitest";
import { formatClusterConfig } from "./format-cluster-config.ts";
import { parseClusterConfig } from "./parse-cluster-config.ts";

test.each([
  "compaction: { mode: revision, retention: 100 }",
  "compaction: { retention: 0 }",
  "healing: { deadAfterMs: 5000 }",
  "tls: { client: { certFile: c, keyFile: k }, peer: { certFile: c, keyFile: k, trustedCaFile: a, allowedNames: [n1] } }",
  "audit: { file: audit.log, include: [a/*], exclude: [a/b, c*] }",
  "limits: { quotaBytes: -1 }\nraft: { heartbeatMs: 50 }",
])("the text of a configuration has all its settings: %s", (settings) => {
  const config = parseClusterConfig(
    `
cluster: demo
nodes:
  - { id: n1, client: "[::1]:1", peer: "[::1]:2", data: "a: b", zone: "1" }
  - { id: n2, client: "h:1", peer: "h:2", data: n2, listen: { client: "0.0.0.0:9" } }
${settings}`,
    "given",
  );

  expect(parseClusterConfig(formatClusterConfig(config), "formatted")).toEqual(config);
});
