import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import type { Socket } from "node:net";
import { join } from "node:path";
import { setTimeout as delay, setImmediate as nextIteration } from "node:timers/promises";
import { connect as connectTls } from "node:tls";
import { createAuthority, issueCertificate } from "@holdfast/certificates/create";
import { connect, type Holdfast } from "@holdfast/client";
import {
  type Cluster,
  eventually,
  freePorts,
  type NodeProcess,
  startCluster,
  type TemporaryDirectory,
  temporaryDirectory,
} from "@holdfast/testkit";
import { memoryBytes } from "../../support/resident-memory.ts";
import { dial, untilClosed } from "../raw-connection.ts";
import { type Misbehaviour, SECRET } from "./misbehaviours.ts";
import { httpPost } from "./wire.ts";

export const GROWTH_MIB_MAX = 64;
export const P99_MS_MAX = 250;
/**
 * The bystander starts a request at this interval, whether or not the last one has ended, in ms.
 */
const REQUEST_EVERY_MS = 20;
/**
 * A misbehaving client connects again this long after the node has closed its connection, in ms.
 */
const RECONNECT_MS = 250;
const ROOT = { user: "root", password: "the password of root" };

export interface NodeSetup {
  readonly hasAuth: boolean;
  readonly hasTls: boolean;
}

export interface Harm {
  /** The highest resident memory, minus that before the node's first misbehaving client. */
  readonly growthMiB: number;
  /** Of the bystander's puts and gets. A failed request counts as infinitely slow. */
  readonly p99Ms: number;
  readonly requests: number;
  /**
   * The first line of the log that is not JSON, is long, has the level `error`, or contains a
   * credential.
   */
  readonly badLine: string | undefined;
}

/** Says which bounds a run has exceeded. */
export function problemsOf(
  { growthMiB, p99Ms, badLine }: Harm,
  growthMiBMax = GROWTH_MIB_MAX,
  p99MsMax = P99_MS_MAX,
): string[] {
  return [
    !(growthMiB < growthMiBMax) && `the memory grew by ${Math.round(growthMiB)} MiB`,
    p99Ms >= p99MsMax && `the bystander's p99 was ${Math.round(p99Ms)} ms`,
    badLine !== undefined && `the node logged ${badLine.slice(0, 300)}`,
  ].filter((problem) => problem !== false);
}

/** A cluster of one node, and a well-behaved client of it: the bystander. Needs Linux. */
export class ObservedNode implements AsyncDisposable {
  readonly #directory: TemporaryDirectory;
  readonly #cluster: Cluster;
  readonly #ca: string | undefined;
  #metrics = "";
  #bystander: Holdfast | undefined;
  #baseline = 0;

  static async start(setup: NodeSetup): Promise<ObservedNode> {
    const directory = await temporaryDirectory();
    const issued = setup.hasTls ? await writeCertificate(directory.path) : undefined;
    const tls = issued && { tls: { client: issued.files } };
    const cluster = await startCluster({ nodes: 1, start: [], directory: directory.path, ...tls });
    const node = new ObservedNode(directory, cluster, issued?.ca);
    try {
      await node.#start(setup);
      return node;
    } catch (error) {
      await node[Symbol.asyncDispose]();
      throw error;
    }
  }

  private constructor(directory: TemporaryDirectory, cluster: Cluster, ca: string | undefined) {
    this.#directory = directory;
    this.#cluster = cluster;
    this.#ca = ca;
  }

  /** Runs one connection for each misbehaviour, all at once. */
  async endure(misbehaviours: readonly Misbehaviour[], forMs: number): Promise<Harm> {
    const until = performance.now() + forMs;
    const clients = Promise.all(misbehaviours.map((one) => this.#misbehave(one, until)));
    const [{ peakBytes, times }] = await Promise.all([this.#observe(until), clients]);
    const lines = (await this.#node.logs()).trimEnd().split("\n");
    const bad = new RegExp(`^[^{]|^.{4000}|"level":"error"|${SECRET}`);
    return {
      growthMiB: (peakBytes - this.#baseline) / 2 ** 20,
      p99Ms:
        times.sort((a, b) => a - b)[Math.floor(times.length * 0.99)] ?? Number.POSITIVE_INFINITY,
      requests: times.length,
      badLine: lines.find((line) => bad.test(line)),
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#bystander?.close();
    await this.#cluster.stop();
    await this.#directory.remove();
  }

  get #node(): NodeProcess {
    return this.#cluster.node("n1");
  }

  async #start({ hasAuth }: NodeSetup): Promise<void> {
    const metrics = `127.0.0.1:${(await freePorts(1))[0]}`;
    this.#metrics = metrics;
    await this.#cluster.configure((node) => ({
      ...node,
      listen: { client: node.client, peer: node.peer, metrics },
    }));
    await this.#node.start();
    const isReady = () =>
      fetch(`http://${metrics}/readyz`).then(
        ({ ok }) => ok,
        () => false,
      );
    await eventually(isReady, { within: 60_000, what: "the start of the node" });
    if (hasAuth) {
      await this.#post("user/add", { name: ROOT.user, password: ROOT.password });
      await this.#post("role/add", { name: "root" });
      await this.#post("user/grant", { user: ROOT.user, role: "root" });
      await this.#post("enable", {});
    }
    const tls = this.#ca !== undefined && { ca: this.#ca };
    this.#bystander = await connect(this.#node.client, { tls, ...(hasAuth && ROOT) });
    await this.#bystander.put("bystander", "");
    this.#baseline = memoryBytes(this.#node);
  }

  async #post(path: string, json: object): Promise<void> {
    const socket = await this.#dial();
    socket.write(httpPost(`/v3/auth/${path}`, json));
    const response = String(await once(socket, "data"));
    socket.destroy();
    if (!response.startsWith("HTTP/1.1 200")) throw new Error(`${path} failed: ${response}`);
  }

  async #dial(port?: Misbehaviour["port"]): Promise<Socket> {
    const socket = await dial(port === "metrics" ? this.#metrics : this.#node.client);
    if (port !== undefined || this.#ca === undefined) return socket;
    return connectTls({ socket, host: "127.0.0.1", ca: this.#ca }).on("error", () => undefined);
  }

  async #observe(until: number): Promise<{ peakBytes: number; times: number[] }> {
    const store = this.#bystander as Holdfast;
    const times: Promise<number>[] = [];
    let peakBytes = 0;
    do {
      const began = performance.now();
      const request = times.length % 2 === 0 ? store.put("bystander", "1") : store.get("bystander");
      times.push(
        request.then(
          () => performance.now() - began,
          () => Number.POSITIVE_INFINITY,
        ),
      );
      await delay(REQUEST_EVERY_MS);
      peakBytes = Math.max(peakBytes, memoryBytes(this.#node));
    } while (performance.now() < until);
    return { peakBytes, times: await Promise.all(times) };
  }

  async #misbehave({ begin, next, reads, port }: Misbehaviour, until: number): Promise<void> {
    while (performance.now() < until) {
      const socket = await this.#dial(port);
      const timer = setTimeout(() => socket.destroy(), until - performance.now());
      const closed = untilClosed(socket);
      if (reads) socket.resume();
      socket.write(begin ?? "");
      for (let number = 0; socket.writable; number++) {
        const hasRoom = socket.write(next(number));
        if (!hasRoom)
          await Promise.race([closed, new Promise((drained) => socket.once("drain", drained))]);
        await nextIteration();
      }
      clearTimeout(timer);
      socket.destroy();
      await delay(Math.max(0, Math.min(RECONNECT_MS, until - performance.now())));
    }
  }
}

async function writeCertificate(directory: string) {
  const notAfter = new Date(Date.now() + 90 * 24 * 3_600_000);
  const authority = await createAuthority({ name: "test CA", notAfter });
  const issued = await issueCertificate(authority, { name: "n1", hosts: ["127.0.0.1"], notAfter });
  const files = {
    certFile: join(directory, "n1.crt"),
    keyFile: join(directory, "n1.key"),
    clientCertAuth: false,
  };
  await writeFile(files.certFile, issued.certificate);
  await writeFile(files.keyFile, issued.key, { mode: 0o600 });
  return { ca: authority.certificate, files };
}
