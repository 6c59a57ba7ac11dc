import {
  createAuthority,
  type IssuedCertificate,
  issueCertificate,
} from "@holdfast/certificates/create";
import { UniqueWrites } from "@holdfast/chaos";
import { connect, type Holdfast } from "@holdfast/client";
import { expect, onTestFailed, onTestFinished } from "vitest";
import type { Api, Resource } from "./control-plane.ts";
import type { RunningPod } from "./running-pod.ts";
import { ROOT, run, VERSION, WITHIN_MS } from "./tools.ts";

export const CHART: string = `${ROOT}packed/holdfast-chart-${VERSION}.tgz`;
const PASSWORD = "root-secret";
const notAfter = new Date(Date.now() + 365 * 86_400_000);

/** The release `holdfast` in a namespace of its own, with the clients that write to it. */
export class Release {
  /** Takes paths below the namespace. */
  readonly api: Api;
  readonly host: string;
  readonly loads: Map<string, UniqueWrites> = new Map();
  readonly #namespace: string;
  readonly #pods: ReadonlyMap<string, RunningPod>;
  readonly #values: Record<string, unknown> = {};
  #authority: IssuedCertificate | undefined;

  /** Creates the namespace. The end of the test removes the release. */
  static async prepare(
    api: Api,
    pods: ReadonlyMap<string, RunningPod>,
    name: string,
  ): Promise<Release> {
    await api("POST", "namespaces", {
      metadata: { name, labels: { "pod-security.kubernetes.io/enforce": "restricted" } },
    });
    const release = new Release(api, pods, name);
    onTestFailed(() => {
      for (const { pod, log } of release.pods)
        process.stderr.write(`\n${pod.metadata.name}:\n${log.slice(-3_000)}`);
    });
    onTestFinished(async () => {
      await release.stopWriting();
      await release.uninstall();
    }, WITHIN_MS);
    return release;
  }

  private constructor(api: Api, pods: ReadonlyMap<string, RunningPod>, namespace: string) {
    this.api = (method, path, body) => api(method, `namespaces/${namespace}/${path}`, body);
    this.host = `holdfast.${namespace}.svc.cluster.local`;
    this.#namespace = namespace;
    this.#pods = pods;
  }

  /** All pods that have run. */
  get pods(): readonly RunningPod[] {
    return [...this.#pods.values()].filter(({ pod }) => pod.metadata.namespace === this.#namespace);
  }

  /** The latest pod of a node. */
  node(ordinal: number): RunningPod {
    return this.pods.findLast(
      ({ pod }) => pod.metadata.name === `holdfast-${ordinal}`,
    ) as RunningPod;
  }

  helm(line: string, ...more: string[]): Promise<string> {
    return run(`helm ${line} --namespace ${this.#namespace} --timeout ${WITHIN_MS}ms`, ...more);
  }

  /** Installs or upgrades the release, with these values and the earlier ones. */
  async apply(values: object = {}): Promise<void> {
    const flags = Object.entries({ ...this.#values, ...values }).map(
      ([name, value]) => `--set-json=${name}=${JSON.stringify(value)}`,
    );
    await this.helm("upgrade --install --wait --wait-for-jobs holdfast", CHART, ...flags);
    Object.assign(this.#values, values);
  }

  async uninstall(): Promise<void> {
    await this.helm("uninstall --ignore-not-found holdfast");
    await expect
      .poll(
        async () =>
          (await this.api("GET", "pods?labelSelector=app.kubernetes.io/component=node")).items
            .length,
      )
      .toBe(0);
  }

  /** Lets the next {@link apply} turn on TLS for clients, and authentication. */
  async secure(): Promise<void> {
    for (const name of ["tls", "root"])
      await this.api("POST", "secrets", { metadata: { name }, stringData: { password: PASSWORD } });
    await this.renewCertificate("first");
    Object.assign(this.#values, {
      "tls.client.secretName": "tls",
      "rootPassword.secretName": "root",
    });
  }

  async renewCertificate(name: string): Promise<void> {
    this.#authority ??= await createAuthority({ name: "ca", notAfter });
    const hosts = [this.host, this.host.replace("holdfast", "*.holdfast-nodes")];
    const { certificate, key } = await issueCertificate(this.#authority, { name, hosts, notAfter });
    await this.api("PATCH", "secrets/tls", {
      stringData: { "tls.crt": certificate, "tls.key": key, "ca.crt": this.#authority.certificate },
    });
  }

  /** Deletes pods, and waits until the probes of their successors succeed. */
  async deletePods(
    ordinals: readonly number[],
    { withVolume = false }: { withVolume?: boolean } = {},
  ): Promise<void> {
    const former = ordinals.map((ordinal) => this.node(ordinal));
    for (const ordinal of ordinals) {
      if (withVolume) await this.api("DELETE", `persistentvolumeclaims/data-holdfast-${ordinal}`);
      await this.api("DELETE", `pods/holdfast-${ordinal}`);
    }
    const isReplaced = (node: RunningPod) =>
      !former.includes(node) && node.pod.status.conditions?.[0].status === "True";
    await expect.poll(() => ordinals.every((ordinal) => isReplaced(this.node(ordinal)))).toBe(true);
  }

  connect(
    options: { keyspace?: string; password?: string; callTimeoutMs?: number } = {},
  ): Promise<Holdfast> {
    return connect(`${this.host}:2379`, { ...this.#access, ...options });
  }

  /** Creates the keyspaces if needed, and writes to them until the test ends. */
  async write(...keyspaces: string[]): Promise<void> {
    await using client = await this.connect({ callTimeoutMs: WITHIN_MS });
    for (const keyspace of keyspaces) {
      if (keyspace !== "default") await client.keyspaces.create(keyspace);
      const load = new UniqueWrites("load/", { perSecond: 5 });
      this.loads.set(keyspace, load);
      await load.addSdk({ endpoints: [`${this.host}:2379`] }, 1, { keyspace, ...this.#access });
      await expect.poll(() => load.acknowledged.length).toBeGreaterThan(2);
    }
  }

  async untilMoreWrites(): Promise<void> {
    for (const { acknowledged } of this.loads.values())
      await expect.poll(() => acknowledged.length).toBeGreaterThan(acknowledged.length + 2);
  }

  async stopWriting(): Promise<void> {
    await Promise.all([...this.loads.values()].map((load) => load.stop()));
  }

  /** Stops the clients. Expects all acknowledged writes, and the success of `helm test`. */
  async expectAllWrites(): Promise<void> {
    await this.stopWriting();
    for (const [keyspace, load] of this.loads) {
      await using client = await this.connect({ keyspace });
      expect(await load.lost(client)).toEqual([]);
      process.stdout.write(
        `${this.#namespace}, ${keyspace}: ${load.acknowledged.length} writes acknowledged, ${load.failed.length} failed\n`,
      );
    }
    await this.helm("test holdfast");
  }

  /** The names of the volume claims with their uids. */
  async claims(): Promise<readonly string[]> {
    return (await this.api("GET", "persistentvolumeclaims")).items.map(
      ({ metadata }: Resource) => `${metadata.name} ${metadata.uid}`,
    );
  }

  get #access() {
    const ca = this.#authority?.certificate;
    return { timeoutMs: WITHIN_MS, ...(ca && { tls: { ca }, user: "root", password: PASSWORD }) };
  }
}
