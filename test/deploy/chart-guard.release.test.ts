// Helm against an API server without a kubelet, so no pod starts.
import { generateKeyPairSync } from "node:crypto";
import { cp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { freePorts, Subprocess, startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { requireTool } from "../support/require-tool.ts";
import { ROOT, run, WITHIN_MS } from "./tools.ts";

const CHART = `${ROOT}cluster-configs/helm/holdfast`;

/** Starts an API server whose user has the token `token`. */
async function startApiServer(directory: string, etcd: string, port: number): Promise<Subprocess> {
  const [key, tokens] = [join(directory, "accounts.key"), join(directory, "tokens.csv")];
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  await writeFile(key, privateKey.export({ type: "pkcs1", format: "pem" }));
  await writeFile(tokens, "token,admin,admin,system:masters\n");
  const flags = `--etcd-servers=http://${etcd} --cert-dir=${directory} --token-auth-file=${tokens}
    --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port=${port}
    --endpoint-reconciler-type=none --service-cluster-ip-range=10.96.0.0/16
    --service-account-key-file=${key} --service-account-signing-key-file=${key}
    --service-account-issuer=https://localhost`;
  return new Subprocess({
    name: "kube-apiserver",
    command: ["kube-apiserver", ...flags.split(/\s+/)],
  });
}

test("the chart rejects an upgrade that lacks a setting or a manual step", {
  timeout: 2 * WITHIN_MS,
}, async (context) => {
  for (const tool of ["helm", "kube-apiserver"]) requireTool(tool, context);
  await using cluster = await startCluster({ nodes: 1 });
  const [port = 0] = await freePorts(1);
  await using _ = await startApiServer(cluster.directory, cluster.node("n1").client, port);
  const access = `--kubeconfig=/dev/null --kube-apiserver=https://127.0.0.1:${port}
    --kube-token=token --kube-insecure-skip-tls-verify --namespace=default`;
  const apply = (name: string, flags = "", chart = CHART) =>
    run(
      `helm ${access} upgrade --install ${name} --no-hooks --set image.tag=a,allowSharedMachines=true ${flags}`,
      chart,
    );
  await expect
    .poll(() => apply("open", "--set allowAnonymous=true"), { timeout: WITHIN_MS, interval: 1_000 })
    .toContain("STATUS: deployed");

  await expect(apply("open", "--reset-values")).rejects.toThrow("allowAnonymous=true");
  await apply("open", "--set rootPassword.secretName=own --dry-run=server");

  // A new release needs no setting, and neither does its upgrade.
  for (const revision of [1, 2]) expect(await apply("closed")).toContain(`REVISION: ${revision}`);

  // Chart 0.6.0 marks a release that began with chart 0.2.0 in this way.
  const marking = join(cluster.directory, "chart");
  await cp(CHART, marking, { recursive: true, dereference: true });
  const nodes = join(marking, "templates/nodes.yaml");
  const mark = 'holdfast/has-replicas: "true"\n    holdfast/nodes:';
  await writeFile(nodes, (await readFile(nodes, "utf8")).replace("holdfast/nodes:", mark));
  await apply("marked", "", marking);
  await expect(apply("marked")).rejects.toThrow("chart 0.2.0");
});
