import { mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { type History, openBackupStore, readHistories } from "@holdfast/backup";
import { connect, type Holdfast } from "@holdfast/client";
import {
  type Cluster,
  eventually,
  type NodeProcess,
  startCluster,
  temporaryDirectory,
} from "@holdfast/testkit";
import type { TestContext } from "vitest";
import { writeClusterFile } from "../cli/cluster-file.ts";
import { type CommandResult, holdfast, RunningCommand } from "../support/run-command.ts";
import { commandOf, type Release } from "./releases/releases.ts";

export const WITHIN_MS = 45_000;
const HOUR_MS = 3_600_000;

/** Waits until the backup that was written last can restore a revision. */
export async function untilArchived(target: string, revision: number): Promise<void> {
  const store = openBackupStore(target);
  const writtenAt = ({ newest, beganAt }: History): number => newest?.time ?? beganAt;
  const isArchived = async (): Promise<boolean> => {
    const [latest] = (await readHistories(store)).toSorted((a, b) => writtenAt(b) - writtenAt(a));
    return (latest?.intact.ranges().at(-1)?.to.revision ?? 0) >= revision;
  };
  await eventually(isArchived, {
    within: WITHIN_MS,
    what: `revision ${revision} is in the backup`,
  });
}

/**
 * A cluster of one node with a continuous backup, and the commands of its operator. It ends with
 * its test.
 */
export class BackedUpNode {
  readonly cluster: Cluster;
  readonly process: NodeProcess;
  readonly target: string;

  /** Resolves when the backup has a snapshot. The default target is a new directory. */
  static async start(
    { onTestFinished }: TestContext,
    given?: string,
    release?: Release,
  ): Promise<BackedUpNode> {
    const directory = await temporaryDirectory();
    onTestFinished(() => directory.remove());
    const target = given ?? pathToFileURL(join(directory.path, "backup")).href;
    const backup = {
      target,
      snapshotEveryMs: HOUR_MS,
      retentionMs: HOUR_MS,
      drillEveryMs: HOUR_MS,
    };
    const cluster = await startCluster({ nodes: 1, backup, start: [] });
    onTestFinished(() => cluster[Symbol.asyncDispose]());
    if (release !== undefined) cluster.node("n1").command = commandOf(release);
    await cluster.start();
    await untilArchived(target, 1);
    return new BackedUpNode(cluster, target);
  }

  private constructor(cluster: Cluster, target: string) {
    this.cluster = cluster;
    this.process = cluster.node("n1");
    this.target = target;
  }

  run(...args: readonly string[]): Promise<CommandResult> {
    return holdfast(["--endpoints", this.process.client, ...args]);
  }

  /** Returns the last revision. */
  async put(...keys: readonly string[]): Promise<number> {
    await using store = await this.cluster.connect({ callTimeoutMs: WITHIN_MS });
    let revision = 0;
    for (const key of keys) ({ revision } = await store.put(key, "1"));
    return revision;
  }

  async putAndArchive(...keys: readonly string[]): Promise<void> {
    await untilArchived(this.target, await this.put(...keys));
  }

  async restart(meanwhile?: () => Promise<void>): Promise<void> {
    await this.process.stop();
    await meanwhile?.();
    await this.process.start();
    await this.cluster.leader({ within: WITHIN_MS });
  }

  /** Returns the metric `holdfast_backup_NAME`. */
  async gauge(name: string): Promise<number | undefined> {
    return (await this.process.metrics()).get(`holdfast_backup_${name}`);
  }

  /** Waits until `holdfast cluster events` shows an event with this code. */
  async untilEvent(code: string): Promise<void> {
    const isThere = async (): Promise<boolean> =>
      (await this.run("cluster", "events", "-o", "json")).stdout.includes(`"code":"${code}"`);
    await eventually(isThere, { within: WITHIN_MS, what: `the event ${code}` });
  }

  /** Returns the codes of the findings of `holdfast doctor`. */
  async findings(): Promise<readonly string[]> {
    const { findings } = JSON.parse((await this.run("doctor", "-o", "json")).stdout);
    return findings.map(({ code }: { readonly code: string }) => code);
  }

  /** Restores the backup to a new cluster, which has no backup itself. */
  async restore(...options: readonly string[]) {
    const { path, config } = await writeClusterFile(
      await mkdtemp(join(this.cluster.directory, "new-")),
      { nodes: 1 },
    );
    return {
      ...(await holdfast(["backup", "restore-cluster", this.target, "--config", path, ...options])),
      path,
      config,
    };
  }

  /** Like {@link restore}, then starts the new cluster for `use`. */
  async withRestored<Result>(
    options: readonly string[],
    use: (store: Holdfast) => Promise<Result>,
  ): Promise<Result> {
    const { code, stderr, path, config } = await this.restore(...options);
    if (code !== 0) throw new Error(stderr);
    await using up = new RunningCommand(["up", path]);
    await up.prints(/Ctrl-C/, { within: WITHIN_MS });
    await using store = await connect(
      config.nodes.map(({ client }) => client),
      { callTimeoutMs: WITHIN_MS },
    );
    return await use(store);
  }

  restoredKeys(...options: readonly string[]): Promise<readonly string[]> {
    return this.withRestored(options, async (store) =>
      (await store.range({ prefix: "" })).entries.map(({ key }) => key),
    );
  }
}
