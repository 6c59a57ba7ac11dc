import { expect, test } from "vitest";
import { lastRestorable } from "../operations/operator.ts";
import { Release } from "./release.ts";

test("without the controller, each pod loses its volume in turn", async () => {
  const release = await Release.prepare("volumes");
  await release.install();
  await release.write("default", "shop");
  await release.kubectl("scale deployment holdfast-controller --replicas 0");
  const before = await release.claims();

  for (const ordinal of [0, 1, 2]) await release.deletePods([ordinal], { withVolume: true });

  await release.untilMoreWrites();
  await release.expectAllWrites();
  await release.expectState(3, "first");
  expect((await release.claims()).filter((claim) => before.includes(claim))).toEqual([]);
  expect(await release.kubectl("logs holdfast-0")).not.toContain("peers-not-authenticated");
});

test("with TLS and a password, pods are upgraded, deleted and installed again", async () => {
  const release = await Release.prepare("secure");
  const secure = await release.secure();
  await release.install(secure);
  await release.write("default", "shop");
  await expect(release.kubectl("exec holdfast-0 -- holdfast get a --user root:x")).rejects.toThrow(
    "NOT_AUTHENTICATED",
  );
  const peerSecret = () => release.get("secret holdfast-peers", "{.data}");
  const [pods, secret] = [await release.pods(), await peerSecret()];

  await release.issueCertificate("renewed");
  // After a change of the pod, the kubelet copies the secret at once.
  await release.kubectl("annotate pod holdfast-0 renewed=true");
  const printName = `tls.connect({ port: 2379, rejectUnauthorized: false }, function () {
    console.log(this.getPeerCertificate().subject.CN); process.exit() })`;
  await expect.poll(() => release.kubectl("exec holdfast-0 -- node -e", printName)).toBe("renewed");
  expect(await release.pods()).toEqual(pods);

  await release.upgrade("zones={a,b,c},config.limits.slowRequestMs=1000");
  await release.expectNoFailedCall();
  expect(await release.helm("test holdfast --logs")).toContain("HEALTHY");
  expect(JSON.parse(await release.holdfast("cluster tolerance -o json")).zones).toHaveLength(3);

  for (const ordinals of [[1], [0, 1, 2]]) {
    await release.deletePods(ordinals);
    await release.untilMoreWrites();
  }
  await release.uninstall();
  await release.kubectl("delete configmap holdfast-state");
  await release.install(`${secure},nodes=1`, "");
  await expect.poll(() => release.progress()).toContain('"shop"');
  await release.upgrade("nodes=3");

  await release.untilMoreWrites();
  await release.expectAllWrites();
  expect(await peerSecret()).toEqual(secret);
});

test("after the loss of all volumes, a release starts from the backup, and only then", async () => {
  const release = await Release.prepare("backup");
  const s3 = await release.startPod("s3", {
    image: "localhost/rclone:test",
    command: "/rclone serve s3 /buckets --addr=:8080 --auth-key=user,secret".split(" "),
  });
  const target = `s3://backups/cluster?endpoint=http://${s3}`;
  const stringData = { AWS_ACCESS_KEY_ID: "user", AWS_SECRET_ACCESS_KEY: "secret" };
  await release.apply({ kind: "Secret", metadata: { name: "s3" }, stringData });
  const values = `${await release.secure()},backup.target=${target},backup.secretName=s3`;
  await release.install(values);
  await release.write("default", "shop", "blog");
  for (const { keyspace, revision } of await release.stopWriting())
    await expect
      .poll(() =>
        release
          .holdfast(`backup status ${target} --keyspace ${keyspace} -o json`)
          .then(lastRestorable),
      )
      .toBe(revision);

  await release.uninstall();
  await release.kubectl("delete pvc --all");
  await release.install(`${values},restore.from=${target}`);
  await release.write("later");
  await release.deletePods([0], { withVolume: true });

  // The last line names the node that made a restore unnecessary.
  expect(await release.kubectl("logs holdfast-0 -c restore --tail 1")).toMatch(/holdfast-[12]/);
  await release.expectAllWrites();
  await release.expectState(3, "first");
});
