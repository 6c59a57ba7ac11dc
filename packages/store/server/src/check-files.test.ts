import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { type NodeConfig, parseClusterConfig } from "@holdfast/config";
import { expect, test } from "vitest";
import { checkFiles } from "./check-files.ts";

function warningsFor(target: string): Promise<readonly string[]> {
  const node = '{ id: n1, client: "127.0.0.1:1", peer: "127.0.0.1:2", data: n1 }';
  const text = `cluster: c\nbackup: { target: "${target}" }\nnodes: [${node}]\n`;
  const config = parseClusterConfig(text, "cluster.yaml");
  return checkFiles(config, config.nodes[0] as NodeConfig);
}

test("a check warns of a backup directory that does not exist", async () => {
  const missing = join(tmpdir(), "holdfast-no-such-directory");

  expect(await warningsFor(pathToFileURL(missing).href)).toEqual([
    expect.stringContaining(missing),
  ]);
  expect(await warningsFor(pathToFileURL(tmpdir()).href)).toEqual([]);
  expect(await warningsFor("s3://bucket/prefix")).toEqual([]);
});
