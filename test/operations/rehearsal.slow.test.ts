import { openBackupStore, readHistories } from "@holdfast/backup";
import { startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { requireTool } from "../support/require-tool.ts";
import { holdfast } from "../support/run-command.ts";
import { BackedUpNode, WITHIN_MS } from "./backed-up-node.ts";
import { commandOf, RELEASES, type Release, toolNameOf } from "./releases/releases.ts";

const DAY_MS = 86_400_000;
const PATIENT = { timeout: WITHIN_MS };

const FORMER = RELEASES.find(({ version }) => version === "0.6.0") as Release;

test.for(["this version", FORMER.version])(
  "a rehearsal with the name and target of an idle cluster of %s does not replace its backup",
  {
    timeout: 180_000,
  },
  async (version, context) => {
    const isFormer = version === FORMER.version;
    if (isFormer) requireTool(toolNameOf(FORMER), context);
    const production = await BackedUpNode.start(context, undefined, isFormer ? FORMER : undefined);
    const { target } = production;
    await production.putAndArchive("real");
    const status = await holdfast(["backup", "status", target, "-o", "json"]);
    const source = `--cluster=${JSON.parse(status.stdout).cluster}`;
    const backup = { target, snapshotEveryMs: DAY_MS, retentionMs: DAY_MS, drillEveryMs: DAY_MS };
    await using rehearsal = await startCluster({ nodes: 1, backup, start: [] });
    const firstStart = (flags = [source]) =>
      holdfast([
        ...["backup", "restore-cluster", target, ...flags],
        ...["--config", rehearsal.configPath, "--first-start", "n1"],
      ]);
    expect(await firstStart()).toMatchObject({ code: 0 });
    await rehearsal.start();
    await rehearsal.node("n1").untilLogged("snapshot saved to the backup");
    {
      await using store = await rehearsal.connect();
      await store.put("origin", "rehearsal");
    }

    const [original, copy] = await readHistories(openBackupStore(target));
    expect(copy?.origin?.sourceAgesNumbers).toEqual({ [`${original?.id}`]: expect.any(Number) });
    const rejection = { stderr: expect.stringContaining("CLUSTER_NOT_CHOSEN") };
    await expect.poll(() => production.restore(), PATIENT).toMatchObject(rejection);

    await rehearsal.node("n1").stop();
    await rehearsal.node("n1").wipe();
    const rejected = await firstStart();
    expect(rejected).toMatchObject(rejection);
    expect(await production.run("backup", "restore-keys", target, "--prefix=re")).toMatchObject(
      rejection,
    );
    expect(await production.restore(source)).toMatchObject({ code: 0 });

    const advice = [...rejected.stderr.matchAll(/^ +(--\S+) (\S+)/gm)];
    expect(advice).toHaveLength(2);
    const restored: (string | undefined)[] = [];
    for (const [, flag, id] of advice) {
      const kept = flag === "--cluster" ? [] : [source];
      const { code, stderr } = await firstStart([...kept, `${flag}=${id}`]);
      expect(code, stderr).toBe(0);
      await rehearsal.start();
      {
        await using store = await rehearsal.connect();
        restored.push((await store.get("origin"))?.text());
      }
      await rehearsal.node("n1").stop();
      await rehearsal.node("n1").wipe();
    }
    expect(restored).toEqual([undefined, "rehearsal"]);
  },
);

test("nor does a rehearsal that runs 0.6.0 too", { timeout: 180_000 }, async (context) => {
  requireTool(toolNameOf(FORMER), context);
  const production = await BackedUpNode.start(context, undefined, FORMER);
  const { target } = production;
  const backup = { target, snapshotEveryMs: DAY_MS, retentionMs: DAY_MS, drillEveryMs: DAY_MS };
  await using rehearsal = await startCluster({ nodes: 1, backup, start: [] });
  const program = commandOf(FORMER);
  rehearsal.node("n1").command = program;
  const restore = ["backup", "restore-cluster", target, "--config", rehearsal.configPath];
  expect(await holdfast(restore, { program })).toMatchObject({ code: 0 });

  await rehearsal.start();
  await rehearsal.node("n1").untilLogged("snapshot saved to the backup");

  const hasSourceRunSince = async () => {
    const [source, copy] = await readHistories(openBackupStore(target));
    return source && copy && source.activity.ranAt > copy.beganAt;
  };
  await expect.poll(hasSourceRunSince, { timeout: 120_000 }).toBe(true);
  expect((await production.restore()).stderr).toContain("CLUSTER_NOT_CHOSEN");
});
