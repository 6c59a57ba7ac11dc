import { generateKeyPairSync, sign } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { AuthEndpoint } from "@holdfast/client";
import { temporaryDirectory } from "@holdfast/testkit";
import { afterAll, beforeAll, expect, test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";

const TOKEN_MS = 4_000;
const WITHIN = { timeout: 30_000 };
const ROOT = { user: "root", password: "secret" };
const REJECTED = { code: "NOT_AUTHENTICATED" };

const provider = generateKeyPairSync("ed25519");
const directory = await temporaryDirectory();
afterAll(() => directory.remove());
const keysFile = join(directory.path, "keys.pem");
await writeFile(keysFile, provider.publicKey.export({ type: "spki", format: "pem" }));
const cluster = sharedCluster({
  nodes: 1,
  clients: { tokenMs: TOKEN_MS },
  jwt: { keysFile, audience: "holdfast" },
});

beforeAll(async () => {
  using auth = new AuthEndpoint(cluster().node("n1").client);
  await auth.enableWithRoot(ROOT.password, { timeoutMs: WITHIN.timeout });
});

function newJwt(): string {
  const claims = { username: "root", aud: "holdfast", exp: (Date.now() + TOKEN_MS) / 1000 };
  const text = [{ alg: "EdDSA" }, claims]
    .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url"))
    .join(".");
  return `${text}.${sign(null, Buffer.from(text), provider.privateKey).toString("base64url")}`;
}

async function newToken(): Promise<string> {
  const response = await fetch(`http://${cluster().node("n1").client}/v3/auth/authenticate`, {
    method: "POST",
    body: JSON.stringify({ name: ROOT.user, password: ROOT.password }),
  });
  return ((await response.json()) as { token: string }).token;
}

test.each([
  ["a login", newToken],
  ["an identity provider", newJwt],
])("a session ends with its token from %s", async (_, issue) => {
  await using store = await cluster().connect({ token: await issue() });
  await store.put("a", "1");

  await expect.poll(() => store.get("a").catch((error) => error), WITHIN).toMatchObject(REJECTED);
  await expect(store.put("a", "2")).rejects.toMatchObject(REJECTED);
});

test("a watch ends with its token from an identity provider", WITHIN, async () => {
  await using store = await cluster().connect({ token: newJwt() });

  await expect(store.watch("quiet").next()).rejects.toMatchObject(REJECTED);
});

test.each([
  ["a password", ROOT],
  ["a function that returns tokens", { token: newJwt }],
])(
  "a client with %s applies and watches each write once",
  { timeout: 60_000 },
  async (key, login) => {
    await using store = await cluster().connect(login);
    const { revision } = await store.put(key, "0");
    const watch = store.watch(key, { from: revision + 1 });
    const until = Date.now() + 2 * TOKEN_MS;

    for (let count = 1; Date.now() < until; count++) {
      await store.add(key, 1);
      expect((await watch.next()).value).toMatchObject({ revision: revision + count });
      expect((await store.get(key))?.text()).toBe(`${count}`);
    }
  },
);
