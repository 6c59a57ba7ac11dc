import { expect, test } from "vitest";
import { CHART, Release } from "./release.ts";
import { run } from "./tools.ts";

test.each([
  ["nodes=2", "must be one of 1, 3, 5, 7"],
  ["replicas=3", "'replicas' not allowed"],
  ["backup.target=file:///backup", "s3://"],
  ["zones={a,b}", /check-values.*zones/],
  ["restore.cluster=a", /check-values.*restore\.from/],
  ["tls.client.secretName=a,tls.client.issuerRef.name=b", /check-values.*tls\.client\.secretName/],
])("Helm rejects %s", async (value, reason) => {
  await expect(run(`helm template holdfast --set ${value}`, CHART)).rejects.toThrow(reason);
});

test("a release is installed, tested and upgraded, and no call fails", async () => {
  const release = await Release.prepare("install");
  await release.install();
  await release.write("default", "shop");
  const anonymous = "exec holdfast-0 -- env HOLDFAST_USER= holdfast get a";
  await expect(release.kubectl(anonymous)).rejects.toThrow("NOT_AUTHENTICATED");
  const stepsOnPods = async () =>
    (await release.events()).match(/Step: .*holdfast-\d/g)?.length ?? 0;
  const before = await stepsOnPods();

  await release.upgrade("image.tag=second");

  await release.expectState(3, "second");
  expect(await release.helm("test holdfast --logs")).toMatch(/HEALTHY.*AGREE/s);
  await release.expectNoFailedCall();
  await release.expectAllWrites();
  expect(await stepsOnPods()).toBe(before + 3);
});
