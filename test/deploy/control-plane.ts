import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { Agent, request } from "node:https";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { createAuthority, issueCertificate } from "@holdfast/certificates/create";
import { eventually, Subprocess, temporaryDirectory } from "@holdfast/testkit";
import { afterAll, vi } from "vitest";
import { ETCD_COMMAND_PATH } from "../cli/etcd/etcd-members.ts";
import { WITHIN_MS } from "./tools.ts";

/** An object of Kubernetes, or a part of one. */
// biome-ignore lint/suspicious/noExplicitAny: the API server checks these objects
export type Resource = any;

/** Calls the API server. A path without a leading slash is below `/api/v1`. */
export type Api = (method: string, path: string, body?: object) => Promise<Resource>;

const SERVER = "https://127.0.0.1:6443";
const CONTROLLERS =
  "statefulset,job,endpoint,garbagecollector,serviceaccount,pvc-protection,disruption";

/**
 * Runs the API server of Kubernetes on `holdfast-etcd`, and its controllers, for one test file.
 * Helm finds them through the environment.
 */
export async function startControlPlane(): Promise<Api> {
  const { path: cwd } = await temporaryDirectory();
  const notAfter = new Date(Date.now() + 86_400_000);
  const authority = await createAuthority({ name: "ca", notAfter });
  const { certificate: cert, key } = await issueCertificate(authority, {
    name: "admin",
    hosts: ["127.0.0.1"],
    notAfter,
  });
  const credentials = { ca: authority.certificate, cert, key };
  const config = `current-context: test
contexts: [{ name: test, context: { cluster: test, user: test } }]
clusters: [{ name: test, cluster: { server: "${SERVER}", certificate-authority: ca } }]
users: [{ name: test, user: { client-certificate: cert, client-key: key } }]`;
  for (const [name, text] of Object.entries({ ...credentials, config }))
    await writeFile(join(cwd, name), text, { mode: 0o600 });
  vi.stubEnv("KUBECONFIG", join(cwd, "config")).stubEnv("KUBECACHEDIR", cwd);
  const start = (program: string, flags: string, ...first: string[]): void => {
    const command = [program, ...first, ...flags.split(/\s+/)];
    const started = new Subprocess({ name: program, command, cwd });
    afterAll(() => started.kill());
  };
  const agent = new Agent({ ...credentials, keepAlive: true });
  const api: Api = async (method, path, body) => {
    const headers = {
      "content-type": `application/${method === "PATCH" ? "merge-patch+" : ""}json`,
    };
    const sent = request(new URL(path, `${SERVER}/api/v1/`), { method, agent, headers });
    const [response] = await once(sent.end(JSON.stringify(body)), "response");
    const answer: Resource = await json(response);
    if (response.statusCode >= 300) throw new Error(`${method} ${path}: ${answer.message}`);
    return answer;
  };

  const store = "http://127.0.0.1:6379";
  start(
    process.execPath,
    `--listen-client-urls ${store} --advertise-client-urls ${store}`,
    ETCD_COMMAND_PATH,
  );
  await eventually(() => fetch(`${store}/readyz`), { within: WITHIN_MS, what: "holdfast-etcd" });
  start(
    "kube-apiserver",
    `--etcd-servers ${store} --bind-address 127.0.0.1 --advertise-address 192.0.2.1
    --client-ca-file ca --tls-cert-file cert --tls-private-key-file key --service-account-issuer https://test
    --service-account-key-file cert --service-account-signing-key-file key`,
  );
  await eventually(() => api("GET", "namespaces/default/services/kubernetes"), {
    within: WITHIN_MS,
    what: "the API server",
  });
  start(
    "kube-controller-manager",
    `--kubeconfig config --leader-elect=false --secure-port 0 --controllers ${CONTROLLERS}`,
  );
  return api;
}
