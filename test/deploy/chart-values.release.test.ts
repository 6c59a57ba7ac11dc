import { expect, onTestFinished, test } from "vitest";
import { NODES, Release } from "./release.ts";
import { run, runWithInput } from "./tools.ts";

test("under a quota, too large an installation shrinks, with the platform's settings", async () => {
  const release = await Release.prepare("quota");
  const { namespace } = release;
  await release.kubectl("create quota cpu --hard limits.cpu=6");
  await run(`kubectl create priorityclass ${namespace} --value 7`);
  onTestFinished(async () => void (await run(`kubectl delete priorityclass ${namespace}`)));
  const values = [
    "resources.limits.cpu=2,controller.resources.limits.cpu=1,tests.resources.limits.cpu=1",
    `podSecurityContext.runAsUser=2000,priorityClassName=${namespace}`,
    "podLabels.team=a,commonLabels.cost=b,extraEnv[0].name=TZ,extraEnv[0].value=UTC",
  ];
  await release.install(values.join(), "");
  // Two nodes wait for the third, for which the quota has no room.
  await expect
    .poll(() => release.kubectl(`logs ${NODES} --tail=-1`))
    .toContain("waiting-for-cluster");
  await expect.poll(() => release.progress()).toMatch(/^Waiting:.*holdfast-\d.*holdfast-\d/);
  await expect.poll(() => release.pods()).toHaveLength(2);

  await release.upgrade("nodes=1");

  expect(await release.helm("test holdfast --logs")).toContain("HEALTHY");
  const pods = await release.get(
    "pods",
    '{range .items[*]}{..labels.team} {..labels.cost} {..runAsUser} {.spec.priority}{"\\n"}{end}',
  );
  expect(new Set(pods.split("\n"))).toEqual(new Set(["a b 2000 7"]));
  expect(await release.get(`pods ${NODES}`, "{..env[*].name}")).toContain("TZ");
  const controller = `--as system:serviceaccount:${namespace}:holdfast-controller`;
  for (const act of ["delete pvc", "get secrets", "patch sts/holdfast", "delete pod/other"])
    await expect(release.kubectl(`auth can-i ${act} ${controller}`)).rejects.toThrow(/^no$/m);
});

test("the API server accepts the objects for cert-manager and monitoring", async () => {
  const release = await Release.prepare("variants");
  for (const [kind, group] of [
    ["Certificate", "cert-manager.io"],
    ["ServiceMonitor", "monitoring.coreos.com"],
    ["PrometheusRule", "monitoring.coreos.com"],
  ] as const) {
    const plural = `${kind.toLowerCase()}s`;
    const name = `${plural}.${group}`;
    if (await run(`kubectl get crd ${name} --ignore-not-found`)) continue;
    const schema = {
      openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true },
    };
    const versions = [{ name: "v1", served: true, storage: true, schema }];
    await release.apply({
      apiVersion: "apiextensions.k8s.io/v1",
      kind: "CustomResourceDefinition",
      metadata: { name },
      spec: { group, scope: "Namespaced", names: { kind, plural }, versions },
    });
    await expect.poll(() => release.kubectl(`get ${name}`)).toBeDefined();
  }

  // No pod starts, because no machine has that label.
  await release.install(
    "nodes=7,monitoring.enabled=true,monitoring.labels.release=prometheus",
    `--set tls.client.issuerRef.name=ca,tls.peer.secretName=peer,serviceAccountName=own,image.pullSecrets={pull}
    --set storage.className=fast,networkPolicy.enabled=false,nodeSelector.disk=ssd,tolerations[0].operator=Exists
    --set affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey=rack`,
  );

  const rules = await release.get("prometheusrule holdfast", "{.spec}");
  expect(await runWithInput(rules, "sh -c", "cat | promtool check rules /dev/stdin")).toContain(
    "SUCCESS",
  );
  for (const { expr } of JSON.parse(rules).groups[0].rules)
    expect(expr).toContain(`job="${release.namespace}/holdfast"`);
  const dashboard = await release.get("configmap holdfast-dashboard", "{.data.*}");
  expect(JSON.parse(dashboard)).toHaveProperty("panels");
  expect(await release.get("statefulset holdfast", "{..affinity}")).toContain("rack");
});
