import { AuthEndpoint, NodeAccess } from "@holdfast/client";

const CALL = { timeoutMs: 30_000 };
const ROOT = { user: "root", password: "temporary" };

/**
 * Enables authentication in a keyspace that has the user `root`, and leaves `default` open, as
 * clusters of earlier versions may have it.
 */
export async function enableAuthOnlyIn(keyspace: string, address: string): Promise<void> {
  using ofDefault = new AuthEndpoint(address, new NodeAccess({ ...ROOT, keyspace: "default" }));
  using named = new AuthEndpoint(address, new NodeAccess({ ...ROOT, keyspace }));
  using anonymous = new AuthEndpoint(address, new NodeAccess({ keyspace: "default" }));
  await anonymous.enableWithRoot(ROOT.password, CALL);
  await named.enable(CALL);
  await ofDefault.disable({ ...CALL, allowAnonymous: true });
  await ofDefault.deleteUser(ROOT.user, CALL);
  await ofDefault.deleteRole("root", CALL);
}
