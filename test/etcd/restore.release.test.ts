import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Metadata } from "@grpc/grpc-js";
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, onTestFinished, test, vi } from "vitest";
import { writeClusterFile } from "../cli/cluster-file.ts";
import { requireTool } from "../support/require-tool.ts";
import { holdfast, RunningCommand } from "../support/run-command.ts";
import { startEtcd } from "./etcd-cluster.ts";
import { etcdctl } from "./etcd-tools.ts";
import type { WireMethod } from "./stores/wire-method.ts";
import { WireStore } from "./stores/wire-store.ts";

const KEYS = 100_000;
const KEYS_PER_WRITE = 125;
const KEYS_PER_READ = 10_000;
const LEASES = ["7587891234567890123", "-5", "9"] as const;
const DEBIAN = "/usr/bin";
const PASSWORD = "gehéim";
const bytes = (text: string): Buffer => Buffer.from(text);
const keyOf = (at: number): Buffer => bytes(`k${String(at).padStart(6, "0")}`);
const ALL = { key: bytes("\0"), range_end: bytes("\0") };

test.for(["the pinned release", "Debian"])(
  "a snapshot of etcd from %s is restored with equal keys, history, leases and users",
  { timeout: 300_000 },
  async (release, context) => {
    requireTool("etcd", context);
    requireTool("etcdctl", context);
    if (release === "Debian") {
      requireTool("debian-etcd", context);
      vi.stubEnv("HOLDFAST_ETCD_TOOLS", DEBIAN);
      onTestFinished(() => void vi.unstubAllEnvs());
    }
    await using directory = await temporaryDirectory();
    await using etcd = await startEtcd();
    const source = new Caller(etcd.endpoints);
    const compacted = await writeKeys(source);
    await addUsers(source);
    const file = join(directory.path, "etcd.db");
    const saved = await etcdctl(etcd, [`--user=root:${PASSWORD}`, "snapshot", "save", file]);
    expect(saved).toMatchObject({ code: 0 });
    const { path, config } = await writeClusterFile(directory.path, { nodes: 1 });
    await writeFile(`${file}.cut`, (await readFile(file)).subarray(0, -4096));

    const rejected = await holdfast(["backup", "restore-cluster", `${file}.cut`, "--config", path]);
    expect(rejected).toMatchObject({
      code: 3,
      stderr: expect.stringContaining("SNAPSHOT_DAMAGED"),
    });
    expect(config.nodes.filter(({ data }) => existsSync(data))).toEqual([]);
    const withHistory = ["--config", path, "--bump-revision", "0"];
    const restored = await holdfast(["backup", "restore-cluster", file, ...withHistory]);
    expect(restored).toMatchObject({ code: 0, stderr: "" });

    await using up = new RunningCommand(["up", path]);
    await up.prints(/Ctrl-C/, { within: 60_000 });
    const copy = new Caller(config.nodes.map(({ client }) => client));
    const [expected, found] = await Promise.all([
      observe(source, compacted),
      observe(copy, compacted),
    ]);
    expect(found).toHaveLength(expected.length);
    for (const [at, answer] of found.entries()) expect(answer).toBe(expected[at]);
  },
);

/** Returns the compact revision. */
async function writeKeys(store: Caller): Promise<number> {
  for (const ID of LEASES) await store.call("LeaseGrant", { ID, TTL: 3600 });
  const write = async (from: number, to: number, lease = "0"): Promise<void> => {
    for (let first = from; first < to; first += KEYS_PER_WRITE) {
      const success = Array.from({ length: KEYS_PER_WRITE }, (_, at) => ({
        request_put: { key: keyOf(first + at), value: bytes(`${first + at} of ${to}`), lease },
      }));
      await store.call("Txn", { success });
    }
  };
  const remove = (from: number, to: number) =>
    store.call("DeleteRange", { key: keyOf(from), range_end: keyOf(to) });
  await write(0, KEYS + 1000);
  await write(0, 2000, LEASES[0]);
  await remove(10, 20);
  const compacted = Number((await remove(30, 40)).header.revision);
  await write(0, 250, LEASES[1]);
  await write(1000, 1250, LEASES[2]);
  await write(1500, 3000);
  await remove(2900, 3100);
  await store.call("Put", { key: Buffer.of(0, 255), value: Buffer.alloc(1_000_000, "large") });
  await store.call("Put", { key: keyOf(5) });
  await store.call("LeaseRevoke", { ID: LEASES[2] });
  await store.call("Compact", { revision: compacted, physical: true });
  return compacted;
}

async function addUsers(store: Caller): Promise<void> {
  for (const name of ["root", "käte"]) {
    await store.call("RoleAdd", { name });
    await store.call("UserAdd", { name, password: PASSWORD });
    await store.call("UserGrantRole", { user: name, role: name });
  }
  await store.call("UserAdd", { name: "machine", options: { no_password: true } });
  for (const [at, permType] of ["READ", "WRITE", "READWRITE"].entries()) {
    const perm = { permType, key: keyOf(5000 + at), range_end: keyOf(5001 + at) };
    await store.call("RoleGrantPermission", { name: "käte", perm });
  }
  await store.call("AuthEnable", {});
}

/** Returns all that clients can see, also after further writes. */
async function observe(store: Caller, compacted: number): Promise<readonly string[]> {
  const seen: string[] = [];
  const note = async (method: WireMethod, request: Request = {}): Promise<void> => {
    seen.push(`${method}: ${await store.responseText(method, request)}`);
  };
  await note("Range", { key: keyOf(0) });
  await note("Authenticate", { name: "root", password: "wrong" });
  await store.logIn("root");
  const ends = Array.from({ length: KEYS / KEYS_PER_READ }, (_, at) =>
    keyOf((at + 1) * KEYS_PER_READ),
  );
  for (const [at, key] of [ALL.key, ...ends].entries()) {
    await note("Range", { key, range_end: ends[at] ?? ALL.range_end });
  }
  for (const revision of [compacted - 1, compacted, compacted + 3, 0]) {
    await note("Range", { ...ALL, revision, limit: 4000 });
  }
  seen.push(await store.eventsText(compacted));
  await note("UserList");
  await note("RoleList");
  await note("RoleGet", { role: "käte" });
  for (const name of ["root", "käte", "machine"]) await note("UserGet", { name });
  for (const ID of LEASES) {
    await note("LeaseKeepAlive", { ID });
    await note("LeaseRevoke", { ID });
    await note("Range", { ...ALL, limit: 2000 });
  }
  await store.logIn("käte");
  for (let at = 5000; at < 5004; at++) {
    await note("Put", { key: keyOf(at) });
    await note("Range", { key: keyOf(at) });
  }
  return seen;
}

type Request = Readonly<Record<string, unknown>>;

interface Response {
  readonly header: { readonly revision: string };
  readonly token?: string;
}

/** A client with the token of its last login. */
class Caller {
  readonly #store: WireStore;
  #token = "";

  constructor(endpoints: readonly string[]) {
    this.#store = new WireStore("store", endpoints);
    onTestFinished(() => this.#store.close());
  }

  async logIn(name: string): Promise<void> {
    this.#token = (await this.call("Authenticate", { name, password: PASSWORD })).token ?? "";
  }

  async call(method: WireMethod, request: Request): Promise<Response> {
    const { code, details, response } = await this.#store.call({ method, request }, 0, this.#token);
    expect(code, `${method}: ${details}`).toBe("OK");
    return response as Response;
  }

  /** The error, or the response without the ids of its cluster. */
  async responseText(method: WireMethod, request: Request): Promise<string> {
    const { details, response } = await this.#store.call({ method, request }, 0, this.#token);
    if (response === undefined) return details;
    const { header, ...rest } = response as Response;
    return JSON.stringify([header.revision, rest]);
  }

  /** All changes from a revision up to now. */
  async eventsText(start_revision: number): Promise<string> {
    const { header } = await this.call("Range", { key: keyOf(0) });
    const metadata = new Metadata();
    metadata.set("token", this.#token);
    const watch = this.#store.stream("Watch", "Watch", 0, metadata).on("error", () => undefined);
    watch.write({ create_request: { ...ALL, start_revision, prev_kv: true } });
    const events: { readonly kv: { readonly mod_revision: string } }[] = [];
    for await (const response of watch) {
      expect(response.canceled).toBe(false);
      events.push(...response.events);
      if (events.at(-1)?.kv.mod_revision === header.revision) break;
    }
    watch.cancel();
    return JSON.stringify(events);
  }
}
