import { expect, test } from "vitest";
import { cached } from "../support/cache.ts";
import { CHART, NODES, Release, valuesFor } from "./release.ts";

const FORMER_CHART = cached("holdfast-0.6.0/packed/holdfast-chart-0.6.0.tgz");

test("the cluster scales from 1 node to 3, 5, 3, and 5 with the old volumes", async () => {
  const release = await Release.prepare("scale");
  const scale = async (nodes: number): Promise<void> => {
    await release.upgrade(`nodes=${nodes}`);
    await release.expectState(nodes, "first");
  };
  await release.install("nodes=1");
  await release.write("default");
  const [first] = await release.pods();
  await scale(3);
  await release.write("shop");
  await release.upgrade("nodes=1", "");
  await expect.poll(() => release.progress()).toContain('"shop"');
  await scale(5);
  // The new nodes get two of its replicas, because they have no other.
  await release.write("blog");
  const claims = await release.claims();

  for (const replicas of [4, 5]) await release.kubectl(`scale sts holdfast --replicas ${replicas}`);
  await scale(3);
  await release.helm("rollback holdfast --wait");
  await release.expectState(5, "first");
  expect(await release.pods()).toContain(first);
  await release.upgrade("image.tag=second");

  await release.expectState(5, "second");
  await release.expectNoFailedCall();
  await release.expectAllWrites();
  expect(await release.claims()).toEqual(claims);
});

test("a failed upgrade changes no pod, and leaves nothing that acts later", async () => {
  const release = await Release.prepare("failed");
  await release.install();
  await release.write("default", "shop");
  await release.issueCertificate("other");
  const pods = await release.pods();

  await expect(
    release.upgrade("nodes=1,image.tag=missing", "--wait --timeout 20s"),
  ).rejects.toThrow(/ErrImagePull|ImagePullBackOff/);
  await release.upgrade();
  await expect.poll(() => release.get("pods,jobs", "{..image}")).not.toContain("missing");
  for (const [values, reason] of [
    ["config.raft.electionTimeoutMs=100", "raft.electionTimeoutMs"],
    ["tls.peer.secretName=tls", "ca.crt"],
  ]) {
    await release.upgrade(values, "");
    await expect.poll(() => release.progress()).toContain(reason);
    await release.helm("rollback holdfast --wait");
  }
  await expect(release.upgrade("storage.size=20Gi,tls.client.secretName=tls")).rejects.toThrow(
    "Forbidden",
  );

  expect(await release.pods()).toEqual(pods);
  await release.expectNoFailedCall();
  await release.deletePods([1, 2]);
  await release.untilState(3, "first");
  await release.expectAllWrites();
});

test("a broken image, a rollback and a restart beside a missing pod keep the quorum", async () => {
  const release = await Release.prepare("rollback");
  await release.install();
  await release.write("default", "shop");

  await release.upgrade("image.tag=broken", "");
  await expect.poll(() => release.progress()).toContain("this image is broken");
  await release.helm("rollback holdfast --wait");
  await release.upgrade("image.tag=second", "");
  // The first pod is terminating, or was just replaced.
  await expect
    .poll(() => release.get(`pods ${NODES}`, "{..deletionTimestamp} {..image}"))
    .toMatch(/\dZ|:second/);
  await release.helm("rollback holdfast --wait");
  await release.expectState(3, "first");
  await release.kubectl("scale deployment holdfast-controller --replicas 2");
  await release.kubectl("delete pod holdfast-0 --wait=false");
  await release.kubectl("rollout restart statefulset holdfast");

  await release.untilState(3, "first");
  await release.expectNoFailedCall();
  await release.expectAllWrites();
});

test("kubectl applies the rendered chart with 3 nodes, 1 and 3, and then with TLS", async () => {
  const release = await Release.prepare("rendered");
  const render = (values: string) =>
    release.helm(`template holdfast --set ${valuesFor(CHART)},${values}`, CHART);
  const secrets = new Set<string>();
  const apply = async (nodes: number, values = "allowAnonymous=true") => {
    await release.apply(await render(`nodes=${nodes},${values}`));
    await release.kubectl("rollout status deployment holdfast-controller --timeout 5m");
    await release.expectState(nodes, "first");
    secrets.add(await release.get("secret holdfast-peers", "{.data}"));
  };
  expect(await render("")).toBe(await render(""));

  await apply(3);
  await release.write("default");
  await apply(1);
  await apply(3);
  await release.write("shop");
  await release.expectNoFailedCall();
  await release.expectAllWrites();
  await apply(3, await release.secure());

  expect(secrets.size).toBe(1);
});

test.each(["true", "false"])(
  "a release of 0.6.0 upgrades; --server-side=%s",
  async (isServerSide) => {
    const release = await Release.prepare("former");
    const values = `${await release.secure()},image.tag=former`;
    await release.install(values, `--wait --server-side=${isServerSide}`, FORMER_CHART);
    await release.write("default", "shop");

    await release.helm(
      "upgrade holdfast --reuse-values --set image.tag=first,allowSharedMachines=true --wait",
      CHART,
    );
    await release.expectState(3, "first");
    const pods = await release.pods();
    await release.upgrade();

    await release.expectState(3, "first");
    expect(await release.pods()).toEqual(pods);
    await release.expectNoFailedCall();
    await release.expectAllWrites();
  },
);

test("kubectl upgrades the rendered chart 0.6.0", async () => {
  const release = await Release.prepare("former-rendered");
  const apply = async (chart: string, tag: string, values = "") =>
    release.apply(
      await release.helm(
        `template holdfast --no-hooks --set ${valuesFor(chart)},image.tag=${tag},${values}`,
        chart,
      ),
    );
  await apply(FORMER_CHART, "former", "allowAnonymous=true");
  await release.kubectl("rollout status deployment holdfast-controller --timeout 5m");
  await release.write("default", "shop");

  const pods = await release.pods();
  await apply(CHART, "first");
  await expect.poll(() => release.progress()).toMatch(/^Blocked:.*allowAnonymous/);
  expect(await release.pods()).toEqual(pods);
  await apply(CHART, "first", "allowAnonymous=true");

  await release.untilState(3, "first");
  await release.expectNoFailedCall();
  await release.expectAllWrites();
});
