import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";

import { promisify } from "node:util";
import { createAuthority, issueCertificate } from "@holdfast/certificates/create";
import { eventually, freePorts, temporaryDirectory } from "@holdfast/testkit";
import { type EtcdCluster, type EtcdNode, prepareEtcd } from "../etcd/etcd-cluster.ts";
import { etcdTool } from "../etcd/etcd-tools.ts";
import { type GoProgram, THIS_CHECKOUT } from "./load-process.ts";
import { MemoryGroup } from "./memory-group.ts";

const READY_WITHIN_MS = 600_000;
const SAMPLE_MS = 50;
const MIB = 1024 * 1024;

/** Where the members of a cluster run. */
export interface Conditions {
  readonly nodes: number;
  readonly tls: boolean;
  /** See `network` in `overload/clients/relay.go`. Default: the members connect directly. */
  readonly links?:
    | { readonly rttMs: readonly number[]; readonly jitterMs: number; readonly mbits: number }
    | undefined;
  /** Further flags of each member. */
  readonly flags?: readonly string[];
  /** The limit of each member's cgroup. Default: none. */
  readonly memoryMiB?: number | undefined;
}

/** A cluster of etcd or of `holdfast-etcd`. Both start with the same flags. */
export class Deployment implements AsyncDisposable {
  certificates: string | undefined;
  password: string | undefined;
  #cluster: EtcdCluster | undefined;
  #directory = "";
  #peakMiB = 0;
  readonly #cleanUps: (() => unknown)[] = [];

  /** @param store `etcd`, or the path of a built checkout. */
  static async start(
    store: string,
    conditions: Conditions,
    program: GoProgram,
  ): Promise<Deployment> {
    const deployment = new Deployment();
    try {
      await deployment.#start(store, conditions, program);
      return deployment;
    } catch (failure) {
      await deployment[Symbol.asyncDispose]();
      throw failure;
    }
  }

  get nodes(): readonly EtcdNode[] {
    return this.#cluster?.nodes ?? [];
  }

  get endpoints(): readonly string[] {
    return this.nodes.map(({ client }) => client);
  }

  /**
   * The most anonymous memory of any member since the last call. The kernel can reclaim the rest.
   */
  takePeakMiB(): number {
    const peak = this.#peakMiB;
    this.#peakMiB = 0;
    return peak;
  }

  /** @throws Error with the logs if a member has ended. */
  async checkRunning(during: string): Promise<void> {
    if (this.nodes.every((node) => node.isRunning)) return;
    throw new Error(`a member ended during ${during}\n${await this.#cluster?.lastLogLines()}`);
  }

  holdfast(...args: readonly string[]): Promise<{ readonly stdout: Buffer }> {
    return this.#run([...commandOf(THIS_CHECKOUT, "holdfast"), ...args]);
  }

  etcdctl(...args: readonly string[]): Promise<{ readonly stdout: Buffer }> {
    return this.#run([etcdTool("etcdctl"), ...args]);
  }

  /** From now on, all clients log in as `root`. */
  async requirePassword(): Promise<void> {
    const password = "benchmark";
    for (const line of [
      `user add root:${password}`,
      "role add root",
      "user grant-role root root",
      "auth enable",
    ])
      await this.etcdctl(...line.split(" "));
    this.password = password;
  }

  /** Resolves with the time that it took, in ms. */
  async saveSnapshot(): Promise<number> {
    const since = performance.now();
    await this.etcdctl("snapshot", "save", join(this.#directory, "snapshot"));
    return performance.now() - since;
  }

  /**
   * Kills a follower. Resolves with the time from its next start until it answers at `path`, in ms.
   */
  async restart({ emptied = false, path = "/readyz" } = {}): Promise<number> {
    const metrics = await Promise.all(
      this.nodes.map((node) => eventually(() => node.get("/metrics"))),
    );
    const node = this.nodes[
      metrics.findLastIndex((text) => /^etcd_server_is_leader 0/m.test(text))
    ] as EtcdNode;
    node.killNow();
    await node.exited();
    if (emptied) await rm(node.data, { recursive: true });
    const since = performance.now();
    await node.start();
    await eventually(async () => !node.isRunning || (await node.get(path)), {
      within: READY_WITHIN_MS,
      pauseMsMax: emptied ? 200 : 50,
      what: `${path} of the restarted member`,
    });
    return performance.now() - since;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const cleanUp of this.#cleanUps.splice(0).reverse()) await cleanUp();
  }

  async #start(
    store: string,
    { nodes, tls, links, memoryMiB, flags = [] }: Conditions,
    program: GoProgram,
  ): Promise<void> {
    const directory = await temporaryDirectory();
    this.#cleanUps.push(() => directory.remove());
    this.#directory = directory.path;
    if (tls) this.certificates = await writeCertificates(directory.path);
    const command = store === "etcd" ? [etcdTool("etcd")] : commandOf(store, "holdfast-etcd");
    const relays = links && (await freePorts(nodes)).map((port) => `127.0.0.1:${port}`);
    const cluster = await prepareEtcd({
      nodes,
      relays,
      certificates: this.certificates,
      flags: [`--quota-backend-bytes=${8192 * MIB}`, ...flags],
      command: () =>
        memoryMiB === undefined
          ? command
          : [...this.#use(new MemoryGroup(memoryMiB * MIB)).prefix, ...command],
    });
    this.#cluster = cluster;
    this.#cleanUps.push(() => cluster.stop());
    if (links) this.#use(await program.relay({ ...links, listen: relays, targets: cluster.peers }));
    try {
      await cluster.start();
    } finally {
      await this.checkRunning("its start");
    }
    // With unequal links, the place of the leader decides the result.
    if (links && links.rttMs.length > 1) await this.#moveLeaderToFirst();
    const samples = setInterval(() => {
      for (const { pid, isRunning } of this.nodes)
        if (isRunning) this.#peakMiB = Math.max(this.#peakMiB, anonymousMiB(pid));
    }, SAMPLE_MS);
    this.#cleanUps.push(() => clearInterval(samples));
  }

  async #moveLeaderToFirst(): Promise<void> {
    const { stdout } = await this.etcdctl("endpoint", "status");
    await this.etcdctl(
      "move-leader",
      String(stdout).split(", ")[1] ?? "",
      `--endpoints=${this.endpoints.slice(1)}`,
    );
  }

  #use<Resource extends Disposable>(resource: Resource): Resource {
    this.#cleanUps.push(() => resource[Symbol.dispose]());
    return resource;
  }

  #run([program = "", ...args]: readonly string[]): Promise<{ readonly stdout: Buffer }> {
    const at = this.certificates;
    const tls =
      at === undefined
        ? []
        : [`--cacert=${at}/ca.pem`, `--cert=${at}/cert.pem`, `--key=${at}/key.pem`];
    const user = this.password === undefined ? [] : [`--user=root:${this.password}`];
    return promisify(execFile)(
      program,
      [...args, ...user, `--endpoints=${this.endpoints[0]}`, ...tls],
      {
        maxBuffer: 1024 * MIB,
        encoding: "buffer",
      },
    );
  }
}

function commandOf(checkout: string, name: string): readonly string[] {
  return [process.execPath, join(checkout, `node_modules/holdfast/bin/${name}.mjs`)];
}

function anonymousMiB(pid: number | undefined): number {
  return (
    Number(/^RssAnon:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1] ?? 0) / 1024
  );
}

async function writeCertificates(directory: string): Promise<string> {
  const notAfter = new Date(Date.now() + 24 * 3_600_000);
  const authority = await createAuthority({ name: "ca", notAfter });
  const { certificate: cert, key } = await issueCertificate(authority, {
    name: "benchmark",
    hosts: ["127.0.0.1"],
    notAfter,
  });
  for (const [name, pem] of Object.entries({ ca: authority.certificate, cert, key }))
    await writeFile(join(directory, `${name}.pem`), pem);
  return directory;
}
