import { randomBytes } from "node:crypto";
import { kubernetes } from "./kubernetes-api.ts";
import type { DataObject, StatefulSet } from "./kubernetes-objects.ts";

const PASSWORD_BYTES = 24;

/**
 * Returns root's password; `undefined` if the release has no authentication. Fills the empty secret
 * `NAME-password` of a new cluster.
 *
 * @throws Error if the secret has no password
 */
export async function rootPassword(
  { metadata, spec }: StatefulSet,
  isFounded: boolean,
): Promise<string | undefined> {
  const variables = spec.template.spec.containers?.[0]?.env;
  const source = variables?.find(({ name }) => name === "HOLDFAST_ROOT_PASSWORD")?.valueFrom;
  if (source?.secretKeyRef === undefined) return undefined;
  const { name, key } = source.secretKeyRef;
  const secret = await kubernetes<DataObject>("get", `secrets/${name}`);
  const stored = secret.data?.[key];
  if (stored) return Buffer.from(stored, "base64").toString();
  if (name !== `${metadata.name}-password`) throw new Error(`secret ${name} has no ${key}`);
  if (isFounded) {
    throw new Error(
      "a new password would lock out the clients of this release: set rootPassword.secretName, or allowAnonymous=true",
    );
  }
  const password = randomBytes(PASSWORD_BYTES).toString("hex");
  const { resourceVersion } = secret.metadata;
  const stringData = { [key]: password };
  await kubernetes("merge", `secrets/${name}`, { metadata: { resourceVersion }, stringData });
  return password;
}
