import { appendFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { AuthEndpoint, type Namespace, UnrecoverableError } from "@holdfast/client";
import type { Finding } from "@holdfast/health";
import { expect, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const cluster = sharedCluster();
const CALL = { timeoutMs: 60_000 };
const POLL = { timeout: 30_000, interval: 50 };

const connect = () => cluster().connect({ callTimeoutMs: CALL.timeoutMs });
const run = (args: readonly string[], input = "") =>
  holdfast([...args, `--endpoints=${cluster().endpoints}`, "--timeout=60s"], { input });
const queue = (...args: readonly string[]) => run(["queue", ...args]);
const json = async (...args: readonly string[]) =>
  JSON.parse((await queue(...args, "--json")).stdout);

/** Runs the jobs of a queue, until it has this many dead ones. */
async function kill(store: Namespace, name: string, dead: number, error = "no carrier") {
  const fail = () => Promise.reject(new UnrecoverableError(error));
  await using _worker = store.queue(name).work(fail, { onError: () => undefined });
  await expect.poll(() => store.queue(name).counts(), POLL).toMatchObject({ dead });
}

/** The samples of all nodes whose name and labels match. */
async function samples(pattern: RegExp): Promise<readonly (readonly [string, number])[]> {
  const all = await Promise.all(cluster().nodes.map((node) => node.metrics()));
  return all.flatMap((metrics) => [...metrics]).filter(([series]) => pattern.test(series));
}

async function doctor(...args: readonly string[]): Promise<readonly Finding[]> {
  return JSON.parse((await run(["doctor", "--json", ...args])).stdout).findings;
}

const ofQueues = (all: readonly Finding[]) => all.filter(({ code }) => code.startsWith("queue"));

test("adds a job once, and shows, limits, pauses, resumes and clears its queue", async () => {
  const add = () => queue("add", "sms", '{"text":"hi"}', "--id=a", "--group=ann");
  expect(await add()).toEqual({
    code: 0,
    stdout: "added job a to queue sms\n",
    stderr: "queue sms has no worker, so the job waits\n",
  });
  expect(await add()).toMatchObject({ code: 0, stdout: expect.stringMatching(/^added nothing/) });
  await queue("add", "sms", "2", "--delay=1h");
  await queue("limit", "sms", "10");
  await queue("pause", "sms");
  const status = { name: "sms", ready: 1, delayed: 1, isPaused: true, concurrency: 10 };

  expect(await json("show", "sms")).toMatchObject(status);
  expect(await json("list", "sm")).toMatchObject({ queues: [status] });
  expect((await queue("list")).stdout).toMatch(/\n1 +1 +0 +0 +0 +\d+ s +paused +sms\n$/);
  expect(await queue("clear", "sms")).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("delete the 1 ready and 1 delayed jobs of queue sms: confirm"),
  });
  expect((await queue("clear", "sms", "--yes")).stdout).toBe("deleted 2 jobs of queue sms\n");
  await queue("limit", "sms", "none");
  expect((await queue("resume", "sms")).stdout).toBe("resumed queue sms\n");
  expect((await queue("list")).stdout).toBe("no queues\n");
});

test("a mistyped name is not found, and creates no queue unless that is requested", async () => {
  const lines = [
    "show",
    "dead",
    "retry --all",
    "delete a",
    "clear -y",
    "pause",
    "resume",
    "limit 1",
  ];
  for (const [command = "", ...rest] of lines.map((line) => line.split(" "))) {
    const { code, stderr } = await queue(command, "smss", ...rest);
    expect([command, code, stderr.split(":")[0]]).toEqual([command, 2, "error QUEUE_NOT_FOUND"]);
  }

  await queue("pause", "smss", "--create");

  expect(await json("resume", "smss")).toEqual({ isPaused: false, wasPaused: true });
});

test("a payload keeps its numbers, also in a file with a BOM and CRLF", async () => {
  await using store = await connect();
  const exact = '{"id":12345678901234567890,"price":1.0,"text":"é"}';
  const windows = `\ufeff${exact.replaceAll(",", ",\r\n")}\r\n`;
  const deepest = `${"[".repeat(64)}1.0${"]".repeat(64)}`;
  const file = join(cluster().directory, "job.json");
  await writeFile(file, windows);

  await queue("add", "exact", exact, "--id=a");
  await queue("add", "exact", "--file", file, "--id=b");
  await run(["queue", "add", "exact", "--id=c"], windows);
  await queue("add", "exact", deepest, "--id=d");

  await kill(store, "exact", 4);
  const jobs = await Array.fromAsync(store.queue("exact").dead());
  const payloads = jobs.map(({ payloadBytes }) => Buffer.from(payloadBytes).toString());
  expect(payloads).toEqual([exact, exact, exact, deepest]);
  expect((await queue("dead", "exact", "--json")).stdout).toContain(`"payload":${exact}`);
  expect((await queue("delete", "exact", "--all")).code).toBe(1);
  expect(await json("delete", "exact", "--all", "--yes")).toEqual({ deleted: 4, notFound: [] });
});

test("lists dead jobs as plain text, and retries or deletes them by id", async () => {
  await using store = await connect();
  const name = "mail\u001b[2J";
  for (const [at, id] of ["a", "b", "c\n"].entries()) {
    await store.queue(name).add("\u009b", { id });
    await kill(store, name, at + 1, "rejected\u0007\nsecond line");
  }

  const { stdout } = await queue("dead", name);
  expect(stdout.replace(/\S+Z/g, "TIME".padEnd(20))).toMatchInlineSnapshot(`
    "ID   GROUP  DIED                  ATTEMPTS  ERROR                              PAYLOAD
    c\\n  -      TIME                  1         UnrecoverableError: rejected\\u{7}  "\\u{9b}"
    b    -      TIME                  1         UnrecoverableError: rejected\\u{7}  "\\u{9b}"
    a    -      TIME                  1         UnrecoverableError: rejected\\u{7}  "\\u{9b}"
    "
  `);
  expect((await queue("list", "mail")).stdout).toContain(" mail\\u{1b}[2J\n");
  expect((await queue("dead", name, "--limit=2")).stderr).toContain("first 2 of 3");
  expect(await queue("retry", name, "a", "typo", "a")).toMatchObject({
    code: 2,
    stdout: expect.stringMatching(/^retried 1 dead job /),
    stderr: expect.stringMatching(/^error JOB_NOT_FOUND: .* has no dead job typo\n/),
  });
  expect(await json("delete", name, "b")).toEqual({ deleted: 1, notFound: [] });
  expect(await json("retry", name, "--all")).toEqual({ retried: 1, notFound: [] });
  expect(await store.queue(name).counts()).toMatchObject({ ready: 2, dead: 0 });
  await store.queue(name).clear();
});

test("one node reports a queue, and doctor and du name its jobs", async () => {
  await using store = await connect();
  await store.keyspaces.create("shop");
  const shop = store.keyspace("shop");
  await shop.queue("bills").add(1);
  await kill(shop, "bills", 1);
  await queue("add", "bills", "2", "--keyspace=shop");
  await store.queue("other").add(3);

  const ofBills = await samples(/^holdfast_queue_.*keyspace="shop",queue="bills"/);
  expect(ofBills.filter(([, value]) => value > 0)).toEqual([
    ['holdfast_queue_jobs{keyspace="shop",queue="bills",state="ready"}', 1],
    ['holdfast_queue_jobs{keyspace="shop",queue="bills",state="dead"}', 1],
    ['holdfast_queue_oldest_age_seconds{keyspace="shop",queue="bills"}', expect.any(Number)],
    ['holdfast_queue_events_total{keyspace="shop",queue="bills",event="added"}', 2],
    ['holdfast_queue_events_total{keyspace="shop",queue="bills",event="failed"}', 1],
  ]);
  await store.keyspaces.update("shop", { quotaBytes: 1 });
  const [all, ofShop] = await Promise.all([doctor(), doctor("--keyspace=shop")]);
  expect(all.find(({ code }) => code === "keyspace-quota")?.cause).toContain("queues hold 2 jobs");
  expect(ofQueues(ofShop).map(({ problem }) => problem)).toEqual([
    "queue bills in keyspace shop has 1 ready job and no worker",
    "queue bills in keyspace shop has 1 dead job",
  ]);
  expect(ofQueues(all).map((finding) => finding.queue?.name)).toEqual(["other", "bills", "bills"]);
  expect((await run(["kv", "du"])).stderr).toMatch(/^queues hold 1 job, /);
  await store.keyspaces.drop("shop");
});

test("of many queues, the metrics name those in trouble, and count all jobs", async () => {
  await using store = await connect();
  const names = Array.from({ length: 300 }, (_, at) => `many/${at}`);
  await Promise.all([...names, ...names].map((name) => store.queue(name).add(1)));
  await store.queue("small").add(1);
  await kill(store, "small", 1);

  const ready = await samples(/^holdfast_queue_jobs\{keyspace="default".*"ready"/);

  expect(ready).toHaveLength(200 + 1);
  expect(ready.reduce((sum, [, jobs]) => sum + jobs, 0)).toBe(601);
  expect(await samples(/queue="small",state="dead"/)).toMatchObject([{ 1: 1 }]);
});

test("with authentication, the metrics have the sums but no names, and doctor needs a user", async () => {
  using auth = new AuthEndpoint(cluster().node("n1").client);
  await auth.addUser("ann", "secret", CALL);
  await auth.enableWithRoot("secret", CALL);

  await expect.poll(() => samples(/queue="[^"]/), POLL).toEqual([]);
  expect(await samples(/queue="",state="dead"/)).toMatchObject([{ 1: 1 }]);
  expect((await samples(/oldest_age/))[0]?.[1]).toBeGreaterThan(0);
  expect(ofQueues(await doctor("--user=ann:secret"))).toMatchObject([{ code: "queues-unchecked" }]);
});

test("a setting shows the names in spite of authentication", async () => {
  await appendFile(cluster().configPath, "\nhttp: { queueNamesInMetrics: true }\n");

  for (const node of cluster().nodes) node.signal("SIGHUP");

  await expect.poll(() => samples(/queue="small",state="dead"/), POLL).toMatchObject([{ 1: 1 }]);
});
