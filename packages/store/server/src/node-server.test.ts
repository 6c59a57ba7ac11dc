import { type Logger, silentLogger } from "@holdfast/base";
import { type NodeConfig, parseClusterConfig } from "@holdfast/config";
import { expect, test } from "vitest";

import { logOpenAccess } from "./node-server.ts";

test.each([
  ["{}", []],
  ['{ peer: "0.0.0.0:2" }', ["peers-not-authenticated"]],
  ['{ client: "0.0.0.0:1" }', ["fault-injection-enabled"]],
])("a node with listen: %s warns of %j", (listen, expected) => {
  const node = `{ id: n1, client: "127.0.0.1:1", peer: "127.0.0.1:2", listen: ${listen}, data: n1 }`;
  const config = parseClusterConfig(`cluster: c\nnodes: [${node}]\n`, "cluster.yaml");
  const warnings: unknown[] = [];
  const logger: Logger = { ...silentLogger, warn: ({ code }) => warnings.push(code) };

  logOpenAccess(config, config.nodes[0] as NodeConfig, { enableFaults: true }, logger);

  expect(warnings).toEqual(expected);
});
