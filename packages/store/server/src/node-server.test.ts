import { type Logger, silentLogger } from "@holdfast/base";
import { type NodeConfig, parseClusterConfig } from "@holdfast/config";
import { expect, test } from "vitest";

import { logOpenAccess } from "./node-server.ts";

test.each([
  ["{}", []],
  ['{ peer: "0.0.0.0:2" }', ["peers are not authenticated"]],
  ['{ client: "0.0.0.0:1" }', ["fault injection is enabled"]],
])("a node with listen: %s warns of %j", (listen, expected) => {
  const node = `{ id: n1, client: "127.0.0.1:1", peer: "127.0.0.1:2", listen: ${listen}, data: n1 }`;
  const config = parseClusterConfig(`cluster: c\nnodes: [${node}]\n`, "cluster.yaml");
  const warnings: string[] = [];
  const logger: Logger = { ...silentLogger, warn: (_fields, message) => warnings.push(message) };

  logOpenAccess(config, config.nodes[0] as NodeConfig, { enableFaults: true }, logger);

  expect(warnings.map((warning) => warning.split(":")[0])).toEqual(expected);
});
