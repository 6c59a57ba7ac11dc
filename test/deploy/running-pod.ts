import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmod, chown, mkdir, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import type { Api, Resource } from "./control-plane.ts";
import { run } from "./tools.ts";

/** The address of this machine for the pods. */
export const HOST = "10.89.255.53";
/** The pause before a container starts again, in ms. A kubelet begins with the same one. */
const RESTART_MS = 10_000;
/** The interval at which changed secrets and config maps reach a pod, in ms. */
const REFRESH_MS = 10_000;

/**
 * Runs a pod of the API server in podman, and reports its status. It knows only what the chart
 * uses.
 */
export class RunningPod {
  readonly pod: Resource;
  readonly ip: string;
  /** Resolves after {@link stop}, when the pod is deleted. */
  readonly ended: Promise<void>;
  /** The output of all containers. */
  log = "";
  /** The last result of the liveness probe. */
  isAlive = false;
  readonly #api: Api;
  readonly #directory: string;
  readonly #stopping = new AbortController();

  constructor(api: Api, pod: Resource, ip: string, directory: string) {
    this.#api = (method, path, body) =>
      api(method, `namespaces/${pod.metadata.namespace}/${path}`, body);
    this.#directory = directory;
    this.pod = pod;
    this.ip = ip;
    this.ended = this.#live();
  }

  stop(): void {
    this.#stopping.abort();
  }

  async #live(): Promise<void> {
    const { name, uid } = this.pod.metadata;
    const stopped = once(this.#stopping.signal, "abort");
    const phase = await this.#run().catch((failure: unknown) => {
      this.log += `${failure}\n`;
      return "Failed";
    });
    await run(`podman pod rm --force --ignore --time 0 ${uid}`);
    await this.#report(phase, false);
    await stopped;
    const current = await this.#api("GET", `pods/${name}`).catch(() => undefined);
    if (current?.metadata.uid === uid)
      await this.#api("DELETE", `pods/${name}?gracePeriodSeconds=0`).catch(() => undefined);
  }

  /** Returns the last phase. */
  async #run(): Promise<string> {
    const {
      metadata: { name, uid, namespace },
      spec,
    } = this.pod;
    await this.#api("POST", `pods/${name}/binding`, {
      metadata: { name },
      target: { name: "host" },
    });
    await run(`podman pod create --name ${uid} --hostname ${name} --network pods --ip ${this.ip} --no-hosts
      --dns ${HOST} --dns-search ${namespace}.svc.cluster.local,svc.cluster.local,cluster.local --dns-option ndots:5`);
    await this.#report("Pending", false);
    for (const container of [...(spec.initContainers ?? []), ...spec.containers]) {
      const neverEnds = spec.restartPolicy === "Always" && spec.containers.includes(container);
      while ((await this.#runContainer(container)) !== 0 || neverEnds) {
        if (spec.restartPolicy === "Never") return "Failed";
        await this.#report("Running", false);
        await pause(RESTART_MS, undefined, this.#stopping);
      }
    }
    return "Succeeded";
  }

  /** Returns the exit status. */
  async #runContainer(container: Resource): Promise<number> {
    const args = await this.#argumentsOf(container);
    const { signal } = this.#stopping;
    signal.throwIfAborted();
    const child = spawn("podman", args);
    for (const output of [child.stdout, child.stderr])
      output.on("data", (text) => {
        this.log += text;
      });
    const { readinessProbe, livenessProbe } = container;
    const repeat = (ms: number, work: () => Promise<unknown>) =>
      setInterval(() => void work().catch(() => undefined), ms);
    const timers = [
      repeat(REFRESH_MS, () => this.#volumes()),
      readinessProbe &&
        repeat(readinessProbe.periodSeconds * 1000, async () =>
          this.#report("Running", await this.#probe(container, readinessProbe)),
        ),
      livenessProbe &&
        repeat(livenessProbe.periodSeconds * 1000, async () => {
          this.isAlive = await this.#probe(container, livenessProbe);
        }),
    ];
    signal.onabort = () => {
      child.kill("SIGTERM");
      timers.push(
        setTimeout(() => child.kill("SIGKILL"), this.pod.spec.terminationGracePeriodSeconds * 1000),
      );
    };
    const [code] = await once(child, "close");
    signal.onabort = null;
    timers.forEach(clearInterval);
    this.log += `${container.name} has ended with status ${code}\n`;
    return code;
  }

  async #argumentsOf(container: Resource): Promise<string[]> {
    const { image, args, resources, securityContext: own, volumeMounts } = container;
    const { runAsUser, runAsGroup } = this.pod.spec.securityContext;
    const volumes = await this.#volumes();
    const env: Record<string, string> = {};
    const expand = (text: string) => text.replace(/\$\((\w+)\)/g, (all, name) => env[name] ?? all);
    for (const { secretRef } of container.envFrom ?? [])
      Object.assign(env, await this.#secret(secretRef.name));
    for (const {
      name,
      value,
      valueFrom: { secretKeyRef: from, fieldRef } = {} as Resource,
    } of container.env)
      env[name] =
        (value && expand(value)) ??
        (from ? (await this.#secret(from.name))[from.key] : this.#field(fieldRef));
    return [
      ...`run --rm --pull never --no-healthcheck --image-volume ignore --pod ${this.pod.metadata.uid}
        --user ${runAsUser}:${runAsGroup} --memory ${resources.limits.memory}B --cap-drop ${own.capabilities.drop}
        --read-only=${own.readOnlyRootFilesystem} --read-only-tmpfs=false`.split(/\s+/),
      ...Object.entries(env).map(([name, value]) => `--env=${name}=${value}`),
      ...volumeMounts.map(
        ({ name, mountPath, readOnly }: Resource) =>
          `--volume=${volumes.get(name)}:${mountPath}:${readOnly ? "ro" : "rw"}`,
      ),
      image,
      ...args.map(expand),
    ];
  }

  /** Writes the files of the volumes. Returns their directories by name. */
  async #volumes(): Promise<ReadonlyMap<string, string>> {
    const {
      volumes,
      securityContext: { fsGroup },
    } = this.pod.spec;
    const paths = new Map<string, string>();
    for (const volume of volumes) {
      const claim = volume.persistentVolumeClaim?.claimName;
      const owner = claim ? await this.#api("GET", `persistentvolumeclaims/${claim}`) : this.pod;
      const path = join(this.#directory, `${owner.metadata.uid}-${volume.name}`);
      await mkdir(path, { recursive: true });
      await chown(path, 0, fsGroup);
      await chmod(path, 0o2775);
      for (const [name, text] of await this.#filesOf(volume)) {
        await writeFile(join(path, ".new"), text, { mode: volume.secret?.defaultMode });
        await rename(join(path, ".new"), join(path, name));
      }
      paths.set(volume.name, path);
    }
    return paths;
  }

  async #filesOf({ configMap, secret, downwardAPI }: Resource): Promise<[string, string][]> {
    if (configMap)
      return Object.entries((await this.#api("GET", `configmaps/${configMap.name}`)).data);
    const data = secret ? await this.#secret(secret.secretName) : {};
    const chosen = (secret ?? downwardAPI)?.items?.map(({ path, key, fieldRef }: Resource) => [
      path,
      data[key] ?? this.#field(fieldRef),
    ]);
    return chosen ?? Object.entries(data);
  }

  async #secret(name: string): Promise<Record<string, string>> {
    const { data } = await this.#api("GET", `secrets/${name}`);
    return Object.fromEntries(Object.keys(data).map((key) => [key, atob(data[key])]));
  }

  #field({ fieldPath }: Resource): string {
    const [, field = "", key] = /^metadata\.(\w+)(?:\['(.+)'\])?$/.exec(fieldPath) ?? [];
    return key === undefined ? this.pod.metadata[field] : (this.pod.metadata[field][key] ?? "");
  }

  async #probe({ ports }: Resource, { httpGet, timeoutSeconds }: Resource): Promise<boolean> {
    const { containerPort } = ports.find(({ name }: Resource) => name === httpGet.port);
    const signal = AbortSignal.timeout(timeoutSeconds * 1000);
    const response = await fetch(`http://${this.ip}:${containerPort}${httpGet.path}`, {
      signal,
    }).catch(() => undefined);
    await response?.text();
    return response?.ok === true;
  }

  async #report(phase: string, isReady: boolean): Promise<void> {
    const {
      metadata: { name, uid },
      status: last,
    } = this.pod;
    const ready = {
      type: "Ready",
      status: isReady ? "True" : "False",
      lastTransitionTime: new Date(),
    };
    if (phase === last.phase && ready.status === last.conditions?.[0].status) return;
    this.pod.status = { phase, podIP: this.ip, conditions: [ready] };
    await this.#api("PATCH", `pods/${name}/status`, {
      metadata: { uid },
      status: this.pod.status,
    }).catch((failure) => {
      // The next probe tries again, unless the pod is deleted.
      this.pod.status = last;
      this.log += `${failure}\n`;
    });
  }
}
