import { generateKeyPairSync, type KeyObject } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { AuditLog, JwtTokens } from "@holdfast/auth";
import { type LogFields, silentLogger } from "@holdfast/base";
import { temporaryDirectory } from "@holdfast/testkit";
import { type JWTPayload, SignJWT } from "jose";
import { expect, onTestFinished, test } from "vitest";
import { bytes, openEdge } from "../open-edge.ts";
import { clientAt } from "../routing/four-nodes.ts";

interface Pair {
  readonly publicKey: KeyObject;
  readonly privateKey: KeyObject;
}

const rsa: Pair = generateKeyPairSync("rsa", { modulusLength: 2048 });
const nextRsa: Pair = generateKeyPairSync("rsa", { modulusLength: 2048 });
const ec: Pair = generateKeyPairSync("ec", { namedCurve: "P-256" });
const ed: Pair = generateKeyPairSync("ed25519");
const foreign: Pair = generateKeyPairSync("ec", { namedCurve: "P-256" });

const weak: Pair = generateKeyPairSync("rsa", { modulusLength: 1024 });

const INVALID = { code: status.UNAUTHENTICATED, details: "etcdserver: invalid auth token" };

function pemOf(...pairs: readonly Pair[]): string {
  return pairs.map((one) => one.publicKey.export({ type: "spki", format: "pem" })).join("");
}

function jwksOf(...pairs: readonly Pair[]): string {
  return JSON.stringify({ keys: pairs.map((one) => one.publicKey.export({ format: "jwk" })) });
}

function sign(
  alg: string,
  { privateKey }: Pick<Pair, "privateKey">,
  claims: JWTPayload = {},
): Promise<string> {
  return new SignJWT({ username: "alice", aud: "holdfast", ...claims })
    .setProtectedHeader({ alg, typ: "JWT" })
    .setExpirationTime((claims.exp as number | undefined) ?? "1h")
    .sign(privateKey);
}

/**
 * A node with authentication on, where alice may read and write `a`, and the file with the keys of
 * the identity provider.
 */
async function openNode(keys: string) {
  const directory = await temporaryDirectory();
  onTestFinished(() => directory.remove());
  const keysFile = join(directory.path, "keys");
  const install = (text: string): Promise<void> => writeFile(keysFile, text);
  await install(keys);
  const config = { keysFile, audience: "holdfast" };
  const errors: LogFields[] = [];
  const logger = { ...silentLogger, error: (fields: LogFields) => void errors.push(fields) };
  const jwt = await JwtTokens.open(config, { logger, checkMs: 0 });
  const file = join(directory.path, "audit.log");
  const audit = new AuditLog({ file }, "n1", silentLogger);
  onTestFinished(() => audit.close());
  const { auth, kv, target } = await openEdge({}, { jwt, audit });
  await auth("UserAdd", { name: "root", password: "root" });
  await auth("UserGrantRole", { user: "root", role: "root" });
  await auth("UserAdd", { name: "alice", options: { no_password: true } });
  await auth("RoleAdd", { name: "r" });
  await auth("RoleGrantPermission", {
    name: "r",
    perm: { permType: "READWRITE", key: bytes("a") },
  });
  await auth("UserGrantRole", { user: "alice", role: "r" });
  await auth("AuthEnable", {});
  const get = (token: string, key = "a") =>
    kv("Range", { key: bytes(key) }, { metadata: { authorization: `Bearer ${token}` } });
  const auditLog = async (): Promise<string> => {
    await audit.close();
    return readFile(file, "utf8");
  };
  return { get, install, auditLog, errors, target, jwt };
}

test.each([
  ["PEM", pemOf],
  ["a JWK set", jwksOf],
])("a node accepts the tokens of several keys in %s", async (_, textOf) => {
  const { get } = await openNode(textOf(nextRsa, rsa, ec, ed));

  for (const [alg, pair] of [
    ["RS256", rsa],
    ["RS256", nextRsa],
    ["ES256", ec],
    ["EdDSA", ed],
  ] as const) {
    const token = await sign(alg, pair);
    await expect(get(token), alg).resolves.toMatchObject({ count: "0" });
    await expect(get(token, "b"), alg).rejects.toMatchObject({ code: status.PERMISSION_DENIED });
  }
});

test("a token with the id of its key is accepted, also if the keys in the file have no ids", async () => {
  const keys = [nextRsa, rsa].map((one, at) => ({
    ...one.publicKey.export({ format: "jwk" }),
    kid: `key ${at}`,
  }));
  const claims = { username: "alice", aud: "holdfast", exp: 9_999_999_999 };
  const token = await new SignJWT(claims)
    .setProtectedHeader({ alg: "RS256", kid: "key 1" })
    .sign(rsa.privateKey);

  for (const text of [pemOf(nextRsa, rsa), jwksOf(rsa), JSON.stringify({ keys })]) {
    const { get } = await openNode(text);
    await expect(get(token), text).resolves.toMatchObject({ count: "0" });
  }
});

test("tokens with a wrong signature, claim or user are rejected", async () => {
  const { get, auditLog } = await openNode(pemOf(rsa, ec));
  const [header, , signature] = (await sign("ES256", ec)).split(".");
  const changed = Buffer.from('{"username":"root","aud":"holdfast","exp":9999999999}');
  const none = Buffer.from('{"alg":"none"}').toString("base64url");

  for (const token of [
    await sign("ES256", foreign),
    await sign("ES256", ec, { exp: 1 }),
    await sign("ES256", ec, { aud: "another application" }),
    await sign("ES256", ec, { username: 7 }),
    // A public key is no secret.
    await new SignJWT({ username: "root", aud: "holdfast" })
      .setProtectedHeader({ alg: "HS256" })
      .setExpirationTime("1h")
      .sign(Buffer.from(pemOf(rsa))),
    `${header}.${changed.toString("base64url")}.${signature}`,
    `${none}.${changed.toString("base64url")}.`,
    "a.b.c",
  ]) {
    await expect(get(token), token).rejects.toMatchObject(INVALID);
  }
  const unknown = get(await sign("ES256", ec, { username: "bob" }));
  await expect(unknown).rejects.toMatchObject({ code: status.PERMISSION_DENIED });
  expect(await auditLog()).toMatch(/"user":"bob","authenticated":"token"/);
});

test("a changed file replaces the keys, unless it is invalid", async () => {
  const { get, install } = await openNode(pemOf(rsa));
  const [old, renewed] = [await sign("RS256", rsa), await sign("RS256", nextRsa)];
  await get(old);

  await install(pemOf(nextRsa));
  await expect(get(old)).rejects.toMatchObject(INVALID);
  await get(renewed);

  await install("no keys");
  await get(renewed);
});

test.each(["", "\n# the key of 2026\n"])(
  "an empty file revokes tokens only at the second read in a row (%#)",
  async (empty) => {
    const { install, jwt } = await openNode(pemOf(rsa));
    const token = await sign("RS256", rsa);
    const accepted: boolean[] = [];

    for (const text of [empty, pemOf(rsa), empty, "malformed", empty, empty, pemOf(rsa)]) {
      await install(text);
      await jwt.verify(token);
      accepted.push(jwt.userOf(token) !== undefined);
    }

    expect(accepted).toEqual([true, true, true, true, true, false, true]);
  },
);

test.each(['{"keys":[]}', jwksOf(weak)])(
  "the removal of the last usable key revokes its tokens (%#)",
  async (text) => {
    const { get, install, errors } = await openNode(pemOf(rsa));
    const token = await sign("RS256", rsa);
    await get(token);

    await install(text);
    await expect(get(token)).rejects.toMatchObject(INVALID);
    expect(errors).not.toEqual([]);

    await install(pemOf(rsa));
    await get(token);
  },
);

test("the removal of a key ends the streams of its tokens, and no others", async () => {
  const { install, target } = await openNode(pemOf(rsa, ec));
  const watch = async (token: string) => clientAt(target, { token }).watch("a");
  const token = await sign("ES256", ec);
  const kept = await watch(token);
  const removed = await watch(await sign("RS256", rsa));

  await install(pemOf(ec));

  expect(await removed.ended).toMatchObject({ code: status.UNAVAILABLE });
  await clientAt(target, { token }).put("a");
  expect((await kept.next()).events).toHaveLength(1);
}, 30_000);

const privateJwks = JSON.stringify({
  keys: [nextRsa.privateKey, rsa.publicKey].map((key) => key.export({ format: "jwk" })),
});

test.each([
  ["a weak key in PEM", pemOf(weak, rsa), "2048 bits"],
  ["a weak JWK", jwksOf(weak, rsa), "2048 bits"],
  ["a private JWK", privateJwks, "public keys"],
  [
    "a private key in PEM",
    nextRsa.privateKey.export({ type: "pkcs8", format: "pem" }) + pemOf(rsa),
    "public keys",
  ],
  ["a key for encryption", pemOf(generateKeyPairSync("x25519"), rsa), "signature"],
])("%s is logged, and does not affect the other keys", async (_, text, reason) => {
  const { get, errors } = await openNode(text);

  await expect(get(await sign("RS256", rsa))).resolves.toMatchObject({ count: "0" });
  await expect(get(await sign("RS256", nextRsa))).rejects.toMatchObject(INVALID);
  expect(errors).toMatchObject([{ reason: expect.stringMatching(`^key 1 .*${reason}`) }]);
});

test("the provider's clock may be ahead, but a token gets no extra time", async () => {
  const { get } = await openNode(pemOf(ec));
  const now = Math.floor(Date.now() / 1000);

  await get(await sign("ES256", ec, { nbf: now + 50 }));

  for (const claims of [{ nbf: now + 600 }, { exp: now - 1 }])
    await expect(get(await sign("ES256", ec, claims))).rejects.toMatchObject(INVALID);
});

test.each(["", "{}", '{"keys":[]}', pemOf(weak)])(
  "a node does not start without a usable key (%#)",
  async (text) => {
    await expect(openNode(text)).rejects.toMatchObject({ code: "JWT_KEYS" });
  },
);
