import { setInterval } from "node:timers/promises";
import { temporaryDirectory } from "@holdfast/testkit";
import { afterAll } from "vitest";
import { serveDns } from "../faults/dns-server.ts";
import type { Api, Resource } from "./control-plane.ts";
import { HOST, RunningPod } from "./running-pod.ts";
import { run } from "./tools.ts";

const REVIEW_MS = 1_000;

/**
 * Takes the place of the scheduler, the kubelet and the DNS server of Kubernetes, for one test
 * file. The name of a service has the addresses of its endpoints. Returns all pods that have run,
 * by uid.
 */
export async function runPods(api: Api): Promise<ReadonlyMap<string, RunningPod>> {
  const { path } = await temporaryDirectory();
  const pods = new Map<string, RunningPod>();
  let endpoints: Resource[] = [];
  await run("podman network create --disable-dns --subnet 10.89.100.0/24 pods");
  const dns = await serveDns(HOST, (labels) =>
    endpoints.flatMap(({ metadata: { name, namespace }, subsets }) => {
      const service = `${name}.${namespace}.svc.cluster.local`;
      return (subsets?.[0].addresses ?? []).flatMap(({ hostname, ip }: Resource) =>
        [service, `${hostname}.${service}`].includes(labels.join(".")) ? ip : [],
      );
    }),
  );
  const review = async (): Promise<void> => {
    endpoints = (await api("GET", "endpoints")).items;
    const { items } = await api("GET", "pods");
    for (const pod of items) {
      // No address is used twice.
      if (!pods.has(pod.metadata.uid))
        pods.set(pod.metadata.uid, new RunningPod(api, pod, `10.89.100.${pods.size + 2}`, path));
    }
    for (const [uid, pod] of pods) {
      if (
        !items.some(({ metadata }: Resource) => metadata.uid === uid && !metadata.deletionTimestamp)
      )
        pod.stop();
    }
  };
  let isOver = false;
  const reviewing = (async () => {
    for await (const _ of setInterval(REVIEW_MS)) {
      if (isOver) return;
      await review().catch((failure) => process.stderr.write(`${failure}\n`));
    }
  })();
  afterAll(async () => {
    isOver = true;
    await reviewing;
    for (const pod of pods.values()) pod.stop();
    await Promise.all([...pods.values()].map(({ ended }) => ended));
    dns.close();
  });
  return pods;
}
