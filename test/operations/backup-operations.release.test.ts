import { existsSync } from "node:fs";
import { link, mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { objectOf, openBackupStore } from "@holdfast/backup";
import { expect, test } from "vitest";
import { SmallDisk } from "../faults/small-disk.ts";
import { masked } from "../support/masked.ts";
import { requireTool } from "../support/require-tool.ts";
import { BackedUpNode, untilArchived, WITHIN_MS } from "./backed-up-node.ts";

const LONG = { timeout: 180_000 };
const POLL = { timeout: WITHIN_MS, interval: 200 };

test("metrics and doctor show a backup that cannot save a snapshot", LONG, async (context) => {
  const node = await BackedUpNode.start(context);
  const root = fileURLToPath(node.target);
  const snapshots = join(root, (await readdir(root)).join(), "snapshots");

  await node.restart(() => rm(snapshots, { recursive: true }).then(() => writeFile(snapshots, "")));
  const revision = await node.put("a");

  for (const gauge of ["lag_seconds", "drill_age_seconds", "snapshot_age_seconds"]) {
    await expect.poll(() => node.gauge(gauge), POLL).toBeGreaterThan(4);
  }
  expect(await node.findings()).toContain("backup");
  await rm(snapshots);
  await untilArchived(node.target, revision);
  await expect.poll(() => node.gauge("lag_seconds"), POLL).toBeLessThan(2);
});

test(
  "a backup directory that has vanished is an error, also after a restart",
  LONG,
  async (context) => {
    const node = await BackedUpNode.start(context);
    const root = fileURLToPath(node.target);

    await rm(root, { recursive: true, maxRetries: 5 });
    const revision = await node.put("a");

    await node.untilEvent("backup-stalled");
    await node.restart();
    await expect.poll(() => node.gauge("failing"), POLL).toBe(1);
    expect(existsSync(root)).toBe(false);
    await mkdir(root);
    await untilArchived(node.target, revision);
  },
);

test("a job that fails is logged as that failure", LONG, async (context) => {
  const node = await BackedUpNode.start(context);
  const root = fileURLToPath(node.target);
  const ages = join(root, (await readdir(root)).join(), "ages");

  node.process.pause();
  await rm(ages, { recursive: true, force: true }).then(() => writeFile(ages, ""));
  node.process.resume();

  const { msg } = JSON.parse(await node.process.untilLogged({ code: "backup-job-failed" }));
  expect(msg).toMatchInlineSnapshot(`"failed to record the ages of backup snapshots"`);
});

test("a second restore of a backup reuses no revision of the first one", LONG, async (context) => {
  const node = await BackedUpNode.start(context);
  const seen = await node.withRestored([], (store) => store.put("x", "first"));

  await node.withRestored([], async (store) => {
    const { revision } = await store.put("x", "second");
    const swap = (modRevision: number) =>
      store.txn({
        compare: [{ key: "x", modRevision }],
        then: [{ kind: "put", key: "x", value: "swapped" }],
      });

    expect(revision).toBeGreaterThan(seen.revision);
    expect(await swap(seen.revision)).toMatchObject({ succeeded: false });
    expect(await swap(revision)).toMatchObject({ succeeded: true, revision: revision + 1 });
  });
});

test(
  "a restore fills a mount point, and the next restore takes the new cluster without asking",
  LONG,
  async (context) => {
    requireTool("tmpfs", context);
    const node = await BackedUpNode.start(context);
    await node.putAndArchive("a");
    await node.process.stop();
    await using disk = await SmallDisk.mount(node.process.data, 2 * 1024 ** 3);
    await mkdir(join(disk.path, "lost+found"));

    const restored = await node.run(
      "backup",
      "restore-cluster",
      node.target,
      "--config",
      node.cluster.configPath,
      "--output=json",
    );

    expect(restored).toMatchObject({ code: 0, stderr: "" });
    expect(JSON.parse(restored.stdout).restored).toMatchObject({ revision: 2, keys: 1 });
    await node.process.start();
    await node.cluster
      .leader({ within: WITHIN_MS })
      .then(() => node.putAndArchive("b"))
      .finally(() => node.process.kill());
    expect(await node.restoredKeys()).toEqual(["a", "b"]);
  },
);

test(
  "each wrong argument is named, and none makes the backup look corrupted",
  LONG,
  async (context) => {
    const node = await BackedUpNode.start(context);
    const { target } = node;
    const root = fileURLToPath(target);
    const file = join(node.cluster.directory, "saved.part");
    await node.run("role", "add", "readers");
    await node.run("snapshot", "save", file);
    await link(file, `${file}.link`);
    const saved = await readFile(file);
    const { path, config } = await node.restore();
    const data = config.nodes[0]?.data ?? "";
    await rm(data, { recursive: true });
    const restore = (...args: readonly string[]) => ["restore-cluster", ...args, "--config", path];
    const times = ["2999-01-01T00:00:00Z", "2020-01-01T10:00:00.123", "2020-02-30T10:00:00Z", "5"];
    const mistakes: readonly (readonly string[])[] = [
      ...[...times, "2020-01-01 10:00+02:00"].map((time) => restore(target, "--at", time)),
      restore(target, "--revision", "99"),
      restore(target, "--cluster", "f00"),
      restore(`${target}s`),
      restore(root),
      restore(dirname(target)),
      restore(`${target}/${await readdir(root)}`),
      restore(`file://${file}`),
      restore(`${file}s`),
      restore(path),
      ["export", file, file],
      ["export", file, `${file}.link`],
      ["export", file, file.replace(/\.part$/, "")],
      ["export", path, file],
      ["export", target, `${file}.etcd`],
      restore("file://backup"),
    ];

    const printed: string[] = [];
    for (const args of mistakes) {
      const { code, stderr } = await node.run(
        args[0] === "export" ? "snapshot" : "backup",
        ...args,
      );
      printed.push(`$ ${args.join(" ")}\n${stderr}`);
      expect.soft(stderr, args.join(" ")).not.toMatch(/SNAPSHOT_DAMAGED|INTERNAL/);
      expect.soft(code, args.join(" ")).not.toBe(0);
    }

    const now = /\b(?!2020|2999)\d{4}-[\d-]+T[\d:.]+Z/g;
    expect(masked(printed.join("\n"), now, /new-\w+/g)).toMatchSnapshot();
    expect(existsSync(data)).toBe(false);
    expect(await readFile(file)).toEqual(saved);
    const exporting = ["snapshot", "export", file, `${file}.etcd`] as const;
    expect(await node.run(...exporting)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("etcd would accept any client; add --allow-anonymous"),
    });
    expect(existsSync(`${file}.etcd`)).toBe(false);
    expect((await node.run(...exporting, "--allow-anonymous")).code).toBe(0);
  },
);

test(
  "a node that finds its target emptied reports that, and saves a snapshot even if it stops at once",
  LONG,
  async (context) => {
    const node = await BackedUpNode.start(context);
    const root = fileURLToPath(node.target);
    await node.restart(() => rm(root, { recursive: true }).then(() => mkdir(root)));

    await node.put("a");
    await node.process.stop();

    expect(await node.process.logged({ code: "backup-missing" })).toHaveLength(1);
    expect(await node.restoredKeys()).toEqual(["a"]);
  },
);

test(
  "the leader does not merge a corrupted object, and replaces what a merge or a drill finds corrupted",
  LONG,
  async (context) => {
    const node = await BackedUpNode.start(context);
    const store = openBackupStore(node.target);
    const namesOf = async (kind: string) =>
      (await store.list("")).filter((name) => objectOf(name)?.kind === kind);
    const corruptLast = async (kind: string) => store.write((await namesOf(kind)).at(-1) ?? "", []);
    await node.putAndArchive("a");
    await node.putAndArchive("b");

    await node.restart(async () => {
      await corruptLast("recent");
      expect((await node.restore()).stderr).toMatch(/--revision [23] /);
    });

    await expect.poll(() => namesOf("snapshots"), POLL).toHaveLength(2);
    expect(await node.restoredKeys("--revision", "2")).toEqual(["a"]);
    await corruptLast("snapshots");
    expect(await node.run("backup", "drill", node.target)).toMatchObject({ code: 3 });
    await expect.poll(() => namesOf("snapshots"), POLL).toHaveLength(3);
    const { stdout } = await node.run("backup", "status", node.target);
    // Only the line of a corrupted object names its kind.
    expect(stdout).toContain("snapshots");
    expect(await node.restoredKeys()).toEqual(["a", "b"]);
  },
);

test("a drill asks for a login", LONG, async (context) => {
  const node = await BackedUpNode.start(context);
  const post = (path: string, body: object) =>
    fetch(`http://${node.process.client}/v3/auth/${path}`, {
      method: "POST",
      body: JSON.stringify(body),
    });
  await post("user/add", { name: "root", password: "password" });
  await post("user/grant", { user: "root", role: "root" });
  await post("enable", {});

  expect((await node.run("backup", "drill", node.target)).stderr).toContain("NOT_AUTHENTICATED");
});
