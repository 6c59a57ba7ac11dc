import { eventually } from "@holdfast/testkit";
import { beforeEach, expect, test } from "vitest";
import { etcdctl } from "../etcd/etcd-tools.ts";
import { requireTool } from "../support/require-tool.ts";
import { workerCluster } from "../support/shared-cluster.ts";

const cluster = workerCluster();

beforeEach((context) => requireTool("etcdctl", context));

/** Runs etcdctl and expects it to succeed. */
async function succeeds(...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await etcdctl(cluster(), args);
  expect({ code, stderr }).toMatchObject({ code: 0 });
  return stdout;
}

/** Grants a lease and returns its id as etcdctl prints it. */
async function granted(ttlSeconds: number): Promise<string> {
  const output = await succeeds("lease", "grant", `${ttlSeconds}`);
  const [, id] = /^lease ([0-9a-f]{1,16}) granted with TTL\((\d+)s\)\n$/.exec(output) ?? [];
  expect({ output, id: id !== undefined }).toMatchObject({ id: true });
  return id ?? "";
}

/**
 * Waits until new leases get exactly their TTL. A newly elected leader, like etcd's, adds
 * an election timeout to the leases that it finds.
 */
async function leaderKeepsLeases(): Promise<void> {
  const id = await granted(60);
  await eventually(
    async () => /remaining\(5[0-9]s\)/.test(await succeeds("lease", "timetolive", id)),
    {
      within: 5_000,
      what: "a leader that does not extend new leases",
    },
  );
}

test("a lease can be granted and listed, shows its keys, and deletes them when it is revoked", async () => {
  await leaderKeepsLeases();
  const id = await granted(60);
  await succeeds("put", `--lease=${id}`, "leased/b", "1");
  await succeeds("put", `--lease=${id}`, "leased/a", "2");

  expect(await succeeds("lease", "list")).toContain(id);
  expect(await succeeds("lease", "timetolive", id)).toMatch(
    new RegExp(`^lease ${id} granted with TTL\\(60s\\), remaining\\(5[0-9]s\\)\\n$`),
  );
  expect(await succeeds("lease", "timetolive", "--keys", id)).toMatch(
    /attached keys\(\[leased\/a leased\/b\]\)/,
  );

  expect(await succeeds("lease", "revoke", id)).toBe(`lease ${id} revoked\n`);
  expect(await succeeds("get", "leased/", "--prefix")).toBe("");
  expect(await succeeds("lease", "timetolive", id)).toBe(`lease ${id} already expired\n`);
});

test("every node knows the remaining time of a lease", async () => {
  await leaderKeepsLeases();
  const id = await granted(60);
  for (const node of cluster().nodes) {
    const output = await etcdctl(cluster(), ["lease", "timetolive", id], {
      endpoints: [node.client],
    });
    expect(output.stdout).toMatch(/remaining\(5[0-9]s\)/);
  }
});

test("keep-alive renews a lease, and fails for one that was revoked", async () => {
  const id = await granted(60);

  expect(await succeeds("lease", "keep-alive", "--once", id)).toBe(
    `lease ${id} keepalived with TTL(60)\n`,
  );
  await succeeds("lease", "revoke", id);
  const gone = await etcdctl(cluster(), ["lease", "keep-alive", "--once", id]);
  expect(`${gone.stdout}${gone.stderr}`).toContain("requested lease not found");
});

test("a missing lease is reported as not found", async () => {
  const put = await etcdctl(cluster(), ["put", "--lease=7", "a", "1"]);
  const revoked = await etcdctl(cluster(), ["lease", "revoke", "7"]);

  for (const { code, stderr } of [put, revoked]) {
    expect({ code, stderr }).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("etcdserver: requested lease not found"),
    });
  }
});

test("a lease has a TTL of at least 2 s", async () => {
  expect(await succeeds("lease", "grant", "1")).toContain("TTL(2s)");
});

test("a lease that is not renewed expires and deletes its key", async () => {
  const id = await granted(4);
  await succeeds("put", `--lease=${id}`, "short", "1");

  await eventually(async () => (await succeeds("get", "short")) === "", {
    within: 10_000,
    what: "the key of an expired lease is gone",
  });
});
