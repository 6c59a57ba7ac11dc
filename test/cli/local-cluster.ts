import type { NodeConfig } from "@holdfast/config";
import { type TemporaryDirectory, temporaryDirectory } from "@holdfast/testkit";
import { afterAll, beforeAll } from "vitest";
import { type CommandResult, holdfast, RunningCommand } from "../support/run-command.ts";
import { writeClusterFile } from "./cluster-file.ts";

/** Three nodes that `holdfast up` runs. */
export interface LocalCluster {
  readonly nodes: readonly NodeConfig[];
  readonly endpoints: readonly string[];
  /** Runs a `holdfast` command for this cluster. */
  run(...args: readonly string[]): Promise<CommandResult>;
}

/** Runs `holdfast up` during all tests of a file. */
export function localCluster(): () => LocalCluster {
  let directory: TemporaryDirectory;
  let up: RunningCommand;
  let nodes: readonly NodeConfig[] = [];
  let endpoints: readonly string[] = [];
  beforeAll(async () => {
    directory = await temporaryDirectory();
    const { path, config } = await writeClusterFile(directory.path, { nodes: 3 });
    nodes = config.nodes;
    endpoints = nodes.map(({ client }) => client);
    up = new RunningCommand(["up", path]);
    await up.prints(/Ctrl-C/);
  });
  afterAll(async () => {
    await up[Symbol.asyncDispose]();
    await directory.remove();
  });
  const run = (...args: readonly string[]) =>
    holdfast(["--endpoints", endpoints.join(","), ...args]);
  return () => ({ nodes, endpoints, run });
}
