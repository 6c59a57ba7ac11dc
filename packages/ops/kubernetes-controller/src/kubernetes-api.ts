import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { request } from "node:https";
import { text } from "node:stream/consumers";

const ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";
/** The API server request timeout, in ms. */
const REQUEST_MS = 10_000;
/** The event source and field manager. */
export const CONTROLLER_NAME = "holdfast-controller";

const VERBS = {
  get: ["GET", "json"],
  create: ["POST", "json"],
  delete: ["DELETE", "json"],
  merge: ["PATCH", "merge-patch+json"],
  apply: ["PATCH", "apply-patch+yaml"],
} as const;

/** The API server has rejected a request. */
export class KubernetesError extends Error {
  /** The HTTP status: 404 for a missing object, 409 for a concurrent modification. */
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/**
 * Sends a request to the API server as this pod's service account.
 *
 * @param path Relative to the pod's namespace, such as `pods/NAME`.
 * @throws KubernetesError, or a connection error
 */
export async function kubernetes<Reply>(
  verb: keyof typeof VERBS,
  path: string,
  body?: object,
): Promise<Reply> {
  // The kubelet renews the token.
  const [token, ca, namespace] = await Promise.all(
    ["token", "ca.crt", "namespace"].map((name) => readFile(`${ACCOUNT}/${name}`, "utf8")),
  );
  const [method, format] = VERBS[verb];
  const group = path.startsWith("statefulsets") ? "apis/apps" : "api";
  const query = verb === "apply" ? `?force=true&fieldManager=${CONTROLLER_NAME}` : "";
  const sent = JSON.stringify(body) ?? "";
  const call = request({
    host: process.env["KUBERNETES_SERVICE_HOST"],
    port: process.env["KUBERNETES_SERVICE_PORT"],
    path: `/${group}/v1/namespaces/${namespace}/${path}${query}`,
    method,
    ca,
    headers: {
      authorization: `Bearer ${token}`,
      "content-type": `application/${format}`,
      "content-length": Buffer.byteLength(sent),
      "user-agent": CONTROLLER_NAME,
    },
    signal: AbortSignal.timeout(REQUEST_MS),
  });
  // A failure after the headers also ends the response.
  call.on("error", () => undefined);
  const [response] = await once(call.end(sent), "response");
  const received = await text(response);
  if (response.statusCode < 300) return JSON.parse(received);
  const reason = received.startsWith("{") ? JSON.parse(received).message : received;
  throw new KubernetesError(response.statusCode, `Kubernetes rejected ${verb} ${path}: ${reason}`);
}

/** Returns `undefined` if the object does not exist. */
export function findObject<Found>(path: string): Promise<Found | undefined> {
  return kubernetes<Found>("get", path).catch((failure: unknown) => {
    if (failure instanceof KubernetesError && failure.status === 404) return undefined;
    throw failure;
  });
}
