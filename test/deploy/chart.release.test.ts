import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { connect as connectTls } from "node:tls";
import { openBackupStore } from "@holdfast/backup";
import { startS3Server } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { holdfast } from "../support/run-command.ts";
import { startControlPlane } from "./control-plane.ts";
import { runPods } from "./pod-runner.ts";
import { CHART, Release } from "./release.ts";
import { HOST } from "./running-pod.ts";
import { run } from "./tools.ts";

const api = await startControlPlane();
const pods = await runPods(api);
const prepare = (name: string) => Release.prepare(api, pods, name);

/** Expects this number of voters, and no other member. */
async function expectVoters({ host }: Release, count: number): Promise<void> {
  const { stdout } = await holdfast([
    "member",
    "list",
    "-o",
    "json",
    "--endpoints",
    `${host}:2379`,
    "--timeout",
    "60000",
  ]);
  expect(JSON.parse(stdout).members.map(({ isLearner = false }) => isLearner)).toEqual(
    Array(count).fill(false),
  );
}

test.each([
  ["nodes=2", "must be one of 1, 3, 5, 7"],
  ["replicas=3", "'replicas' not allowed"],
  ["backup.target=file:///backup", "s3://"],
  ["zones={a,b}", "zones has 2 entries for 3 nodes"],
  ["restore.cluster=a", "need restore.from"],
  ["tls.client.secretName=a,tls.client.issuerRef.name=b", "set only one of"],
])("values: Helm refuses %s", async (value, reason) => {
  await expect(run(`helm install holdfast --set ${value}`, CHART)).rejects.toThrow(reason);
});

test("values: an invalid cluster file fails before a node starts", async () => {
  const release = await prepare("invalid");

  await expect(release.apply({ "config.raft.electionTimeoutMs": 100 })).rejects.toThrow(
    "pre-install",
  );

  expect(release.pods.map(({ log }) => log)).toEqual([
    expect.stringContaining("at least 3 heartbeats"),
  ]);
});

test("values: the API server accepts the objects for cert-manager and monitoring", async () => {
  const release = await prepare("variants");
  for (const [kind, group] of [
    ["Certificate", "cert-manager.io"],
    ["ServiceMonitor", "monitoring.coreos.com"],
    ["PrometheusRule", "monitoring.coreos.com"],
  ] as const) {
    const plural = `${kind.toLowerCase()}s`;
    const schema = {
      openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true },
    };
    await api("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", {
      metadata: { name: `${plural}.${group}` },
      spec: {
        group,
        scope: "Namespaced",
        names: { kind, plural },
        versions: [{ name: "v1", served: true, storage: true, schema }],
      },
    });
    await expect.poll(() => api("GET", `/apis/${group}/v1/${plural}`)).toBeDefined();
  }

  // No node starts, because the service account is missing.
  await release.helm(
    `install holdfast --set nodes=7,monitoring.enabled=true,monitoring.labels.release=prometheus
    --set tls.client.issuerRef.name=ca,tls.peer.secretName=peer,serviceAccountName=own,image.pullSecrets={pull}
    --set storage.className=fast,networkPolicy.enabled=false,nodeSelector.disk=ssd,tolerations[0].operator=Exists`,
    CHART,
  );

  const { spec } = await api(
    "GET",
    "/apis/monitoring.coreos.com/v1/namespaces/variants/prometheusrules/holdfast",
  );
  const rules = join(tmpdir(), "rules.json");
  await writeFile(rules, JSON.stringify(spec));
  expect(await run("promtool check rules", rules)).toContain("SUCCESS");
  for (const { expr } of spec.groups[0].rules) expect(expr).toContain('job="variants/holdfast"');
  const { data } = await release.api("GET", "configmaps/holdfast-dashboard");
  expect(JSON.parse(data["holdfast.json"])).toHaveProperty("panels");
});

test("without values, each pod loses its volume in turn", async () => {
  const release = await prepare("volumes");
  await release.apply();
  await release.write("default", "shop");
  const before = await release.claims();

  for (const ordinal of [0, 1, 2]) await release.deletePods([ordinal], { withVolume: true });

  await release.untilMoreWrites();
  await release.expectAllWrites();
  await expectVoters(release, 3);
  expect((await release.claims()).filter((claim) => before.includes(claim))).toEqual([]);
  expect(release.node(0).log).not.toContain("peers are not authenticated");
  await expect.poll(() => release.node(0).isAlive).toBe(true);
});

test("with TLS and a password, pods are upgraded, deleted and installed again", async () => {
  const release = await prepare("secure");
  await release.secure();
  await release.apply();
  await release.write("default", "shop");
  await expect(release.connect({ password: "wrong" })).rejects.toMatchObject({
    code: "NOT_AUTHENTICATED",
  });
  const peerSecret = async () => (await release.api("GET", "secrets/holdfast-peer")).data;
  const [first, secret] = [release.node(0), await peerSecret()];

  await release.renewCertificate("renewed");
  await expect
    .poll(async () => {
      const socket = connectTls({ host: first.ip, port: 2379, rejectUnauthorized: false });
      await once(socket, "secureConnect");
      return socket.end().getPeerCertificate().subject.CN;
    })
    .toBe("renewed");
  expect(first.log).not.toContain("has ended with status");

  await release.apply({ zones: ["a", "b", "c"], "config.limits.slowRequestMs": 1000 });
  expect(first.log).toContain("holdfast has ended with status 0");
  expect(await peerSecret()).toEqual(secret);
  expect(
    [...release.loads.values()].flatMap(({ failed }) =>
      failed.map(({ failure }) => failure.message),
    ),
  ).toEqual([]);

  const paused = release.node(0).pod.metadata.uid;
  await run(`podman pod pause ${paused}`);
  await expect
    .poll(() => api("GET", "/apis/apps/v1/namespaces/secure/statefulsets/holdfast"))
    .toMatchObject({ status: { readyReplicas: 2 } });
  await expect(release.apply({ "image.tag": "next" })).rejects.toThrow(
    "only 2 of 3 pods are ready",
  );
  await run(`podman pod unpause ${paused}`);

  for (const ordinals of [[1], [0, 1, 2]]) {
    await release.deletePods(ordinals);
    await release.untilMoreWrites();
  }
  await release.uninstall();
  await release.apply();

  await release.untilMoreWrites();
  await release.expectAllWrites();
  expect(release.pods.at(-1)?.log).toMatch(/HEALTHY.*zone/);
});

test("the cluster scales from 1 node to 3, 5, 3, and 5 with the old volumes", async () => {
  const release = await prepare("scale");
  const scale = async (nodes: number): Promise<void> => {
    await release.apply({ nodes });
    await expectVoters(release, nodes);
    await release.untilMoreWrites();
  };
  await scale(1);
  await release.write("default");
  const first = release.node(0);
  await scale(3);
  await release.write("shop");
  await expect(scale(1)).rejects.toThrow("pre-upgrade");
  expect(release.pods.at(-1)?.log).toContain('the keyspace "shop" needs 3 nodes');
  await scale(5);
  // The new nodes get two of its replicas, because they have no other.
  await release.write("blog");
  const claims = await release.claims();

  await scale(3);
  await scale(5);
  await release.helm("rollback --wait --wait-for-jobs holdfast");

  await expectVoters(release, 3);
  await release.expectAllWrites();
  expect(await release.claims()).toEqual(claims);
  expect(release.node(0)).toBe(first);
});

test("after the loss of all volumes, a release starts from the backup, and only then", async () => {
  const release = await prepare("backup");
  await using s3 = await startS3Server(
    (url) => openBackupStore(url).write("started", [Buffer.of(1)]),
    "rclone",
  );
  const port = Number(s3.target("").split(":").at(-1));
  const proxy = createServer((socket) =>
    pipeline(socket, connect(port, "127.0.0.1"), socket, () => undefined),
  );
  await once(proxy.listen(port, HOST), "listening");
  onTestFinished(() => void proxy.close());
  const target = s3.target("cluster").replace("127.0.0.1", HOST);
  const { AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY } = process.env;
  await release.api("POST", "secrets", {
    metadata: { name: "s3" },
    stringData: { AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY },
  });
  await release.secure();
  await release.apply({ backup: { target, secretName: "s3" } });
  await release.write("default", "shop", "blog");
  await release.stopWriting();
  for (const keyspace of release.loads.keys()) {
    await using client = await release.connect({ keyspace });
    const { revision } = await client.put("last", "");
    await expect
      .poll(
        async () => (await holdfast(["backup", "status", target, "--keyspace", keyspace])).stdout,
      )
      .toMatch(new RegExp(`to revision ${revision}\\b`));
  }

  await release.uninstall();
  await release.api("DELETE", "persistentvolumeclaims");
  await expect.poll(() => release.claims()).toEqual([]);
  await release.apply({ "restore.from": target });
  await release.write("later");
  await release.deletePods([0], { withVolume: true });

  expect(release.node(0).log).toMatch(/nothing to restore: holdfast-\d has data/);
  await release.expectAllWrites();
});
