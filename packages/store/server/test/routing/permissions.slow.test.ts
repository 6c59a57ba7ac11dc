import { generateKeyPairSync } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { get } from "node:https";
import { join } from "node:path";
import { credentials, status } from "@grpc/grpc-js";
import { createAuthority, issueCertificate } from "@holdfast/certificates/create";
import { eventually } from "@holdfast/testkit";
import { SignJWT } from "jose";
import { describe, expect, test } from "vitest";
import type { Answer } from "../open-edge.ts";
import { choose, clientAt, patiently, startFourNodes, type TestClient } from "./four-nodes.ts";

const notAfter = new Date(Date.now() + 86_400_000);
const authority = await createAuthority({ name: "test CA", notAfter });
const issue = (name: string) =>
  issueCertificate(authority, { name, hosts: ["127.0.0.1", "localhost"], notAfter });
const issued: Record<string, typeof authority> = {};
for (const name of ["guest", "root", "alice", "bob", "app", "portal"])
  issued[name] = await issue(name);
const provider = generateKeyPairSync("ed25519");
const jwtOf = (username: string) =>
  new SignJWT({ username, aud: "holdfast" })
    .setProtectedHeader({ alg: "EdDSA" })
    .setExpirationTime("1h")
    .sign(provider.privateKey);
const jwt = await jwtOf("alice");

const cluster = await startFourNodes(async (directory) => {
  const write = async (name: string, text: string | Buffer) => {
    await writeFile(join(directory, name), text, { mode: 0o600 });
    return join(directory, name);
  };
  const { certificate, key } = await issue("node");
  const peer = {
    certFile: await write("node.crt", certificate),
    keyFile: await write("node.key", key),
    trustedCaFile: await write("ca.crt", authority.certificate),
  };
  return {
    tls: { peer, client: { ...peer, clientCertAuth: true } },
    jwt: {
      keysFile: await write("keys", provider.publicKey.export({ type: "spki", format: "pem" })),
      audience: "holdfast",
    },
    sharedUsers: ["root", "portal"],
    audit: { file: join(directory, "audit.log") },
  };
});
const { keyspaces, create, forwarder } = cluster;
await Promise.all([create("shop", { users: ["alice"] }), create("blog"), create("fresh")]);

/** Connects with a certificate for `name`. No keyspace has a user `guest`. */
function connect(name: string, metadata = {}, address = forwarder): TestClient {
  const { certificate, key } = issued[name] as typeof authority;
  return clientAt(
    address,
    metadata,
    credentials.createSsl(
      Buffer.from(authority.certificate),
      Buffer.from(key),
      Buffer.from(certificate),
    ),
  );
}

async function logIn(name: string, password: string, metadata = {}, address = forwarder) {
  const { token } = await connect("guest", metadata, address).call("Auth/Authenticate", {
    name,
    password,
  });
  return { token };
}

/**
 * Gives a keyspace four users with the role root. Its name is their password, and the value of
 * `name`.
 */
async function setUp(keyspace: string): Promise<void> {
  const client = connect("root", choose(keyspace));
  await client.put("name", keyspace);
  for (const name of ["root", "alice", "app", "portal"]) {
    await client.call("Auth/UserAdd", { name, password: keyspace });
    await client.call("Auth/UserGrantRole", { user: name, role: "root" });
  }
  await client.call("Auth/AuthEnable");
}

// The tests build on each other.
test("a bound user is not sent to default while its keyspace has authentication off", async () => {
  await expect(logIn("alice", "shop")).rejects.toThrowErrorMatchingInlineSnapshot(
    `[Error: 9 FAILED_PRECONDITION: holdfast: this user is bound to the keyspace "shop", where authentication is disabled: enable it there]`,
  );
});

test("authentication in default closes the keyspaces without their own, except for the cluster's root", async () => {
  const guest = connect("guest", choose("fresh"));
  const watch = await guest.watch("a");
  for (const keyspace of ["default", "shop", "blog"]) await setUp(keyspace);
  // The report of another node may arrive before the change itself.
  await expect(watch.next()).rejects.toThrow(/PERMISSION_DENIED|no leader/);
  await expect(guest.watch("a")).rejects.toThrow("PERMISSION_DENIED");
  await expect(guest.call("Auth/UserAdd", { name: "root" })).rejects.toThrow("PERMISSION_DENIED");
  const root = await logIn("root", "default", choose("fresh"));
  await connect("guest", { ...root, ...choose("fresh") }).put("a");
});

describe.each(["holder", "forwarder"] as const)("through the %s", (role) => {
  const address = cluster[role];
  const read = async (name: string, metadata = {}) => connect(name, metadata, address).get("name");

  test("a password, a certificate and a JWT lead a bound user to its keyspace, and to no other", async () => {
    const ways = [
      ["guest", await logIn("alice", "shop", {}, address)],
      ["alice", {}],
      ["guest", { token: jwt }],
    ] as const;
    for (const [name, metadata] of ways) {
      expect(await read(name, metadata)).toBe("shop");
      for (const other of ["default", "blog", "fresh"]) {
        await expect(read(name, { ...metadata, ...choose(other) })).rejects.toThrow(
          /permission denied|invalid auth token/,
        );
      }
    }
  });

  const waysOf = async (user: string, keyspace: string) =>
    [
      [user, choose(keyspace)],
      ["guest", { token: await jwtOf(user), ...choose(keyspace) }],
    ] as const;

  test("a certificate or a JWT for an unbound name is valid only in default", async () => {
    for (const [name, metadata] of await waysOf("app", "default"))
      expect(await read(name, metadata)).toBe("default");
    for (const keyspace of ["shop", "blog"]) {
      for (const [name, metadata] of await waysOf("app", keyspace))
        await expect(read(name, metadata)).rejects.toThrow("permission denied");
      expect(await read("guest", await logIn("app", keyspace, choose(keyspace)))).toBe(keyspace);
    }
  });

  test("a certificate or a JWT for a shared name is valid in every keyspace", async () => {
    for (const keyspace of ["default", "shop", "blog"])
      for (const [name, metadata] of await waysOf("portal", keyspace))
        expect(await read(name, metadata)).toBe(keyspace);
  });

  test("the token of a root works only in its keyspace", async () => {
    const ofCluster = await logIn("root", "default");
    await expect(read("guest", { ...ofCluster, ...choose("blog") })).rejects.toThrow(
      "invalid auth token",
    );
    const ofBlog = await logIn("root", "blog", choose("blog"));
    expect(await read("guest", ofBlog)).toBe("blog");
    for (const choice of [{}, choose("default")]) {
      const client = connect("guest", { ...ofBlog, ...choice }, address);
      await expect(client.call("Admin/StopNode")).rejects.toThrowErrorMatchingSnapshot();
    }
  });

  test("a client cannot claim the certificate of another", async () => {
    const origin = {
      keyspace: "blog",
      id: keyspaces.find("blog")?.id,
      peer: "",
      certificateName: "root",
      takesParts: true,
    };
    const forged = { "holdfast-origin": Buffer.from(JSON.stringify(origin)).toString("base64url") };
    await expect(read("guest", { ...forged, ...choose("blog") })).rejects.toThrow(
      "permission denied",
    );
  });

  test("a user of a keyspace may send more than an anonymous connection", async () => {
    const client = connect("alice", {}, address);
    await Promise.all(Array.from({ length: 8 }, () => client.get("x".repeat(1_000_000))));
  });
});

test("a binding admits a name at once, and its removal ends the name's streams", async () => {
  await keyspaces.update("blog", { users: ["app"] }, patiently());
  const clients = [
    connect("app", choose("blog"), cluster.holder),
    connect("guest", { token: await jwtOf("app"), ...choose("blog") }),
  ];
  for (const client of clients) expect(await client.get("name")).toBe("blog");
  const watches = await Promise.all(clients.map((client) => client.watch("name")));

  await keyspaces.update("blog", { users: [] }, patiently());

  for (const { ended } of watches) expect(await ended).toMatchObject({ code: status.UNAVAILABLE });
  for (const client of clients) await expect(client.get("name")).rejects.toThrow("denied");
}, 30_000);

test("no credentials of a keyspace count for the whole node", async () => {
  const statusOf = (path: string, name: string, headers: Record<string, string>) =>
    new Promise((resolve, reject) => {
      const { certificate: cert, key } = issued[name] as typeof authority;
      const options = { ca: authority.certificate, cert, key, headers, agent: false };
      get(`https://${cluster.holder}${path}`, options, (response) =>
        resolve(response.destroy().statusCode),
      ).on("error", reject);
    });
  // alice is bound, and has a namesake in default. bob is bound too, and has none.
  await keyspaces.update("blog", { users: ["bob"] }, patiently());
  const blog = connect("root", choose("blog"));
  await blog.call("Auth/UserAdd", { name: "bob", options: { no_password: true } });
  await blog.call("Auth/UserGrantRole", { user: "bob", role: "root" });
  const { token } = await logIn("root", "shop", choose("shop"));
  const ways = [
    ["guest", { authorization: token }],
    ["guest", { authorization: token, ...choose("shop") }],
    ["guest", { authorization: token.split("~").at(-1) }],
    ["guest", { authorization: jwt }],
    ["alice", {}],
    ["bob", choose("blog")],
  ] as const;
  for (const path of [
    "/events",
    "/console/node",
    "/console/clients",
    "/faults",
    "/faults/processes",
  ]) {
    expect(await statusOf(path, "root", {})).toBe(200);
    for (const [name, headers] of ways)
      expect.soft(await statusOf(path, name, headers), `${name} ${path}`).toBeOneOf([401, 403]);
  }
  for (const [name, metadata] of ways) {
    const client = connect(name, metadata, cluster.holder);
    const rejection = /permission denied|invalid auth token/;
    for (const method of ["ListKeyspaces", "DropKeyspace"])
      await expect(client.call(`Keyspaces/${method}`, { name: "blog" })).rejects.toThrow(rejection);
    await expect(client.open("Keyspaces/RestoreKeyspace", {}).next()).rejects.toThrow(rejection);
  }
});

test("only a keyspace's own root sees its hot keys", async () => {
  const hotKeys = async (keyspace: string) => {
    const { keys } = await connect("root", choose(keyspace), cluster.holder).call(
      "Admin/DescribeLoad",
    );
    return keys.map(({ key }: Answer) => String(key));
  };
  const alice = connect("alice", {}, cluster.holder);
  await eventually(async () => {
    await Promise.all(Array.from({ length: 50 }, () => alice.get("hot")));
    return (await hotKeys("shop")).includes("hot");
  });
  expect([...(await hotKeys("blog")), ...(await hotKeys("default"))]).not.toContain("hot");
});

test("the audit log names the keyspace and the client of a forwarded call", async () => {
  await connect("alice").put("audited");
  const line = await eventually(async () =>
    (await readFile(join(cluster.directory, "audit.log"), "utf8"))
      .split("\n")
      .slice(0, -1)
      .find((one) => one.includes("audited")),
  );
  expect(JSON.parse(line)).toMatchObject({ keyspace: "shop", user: "alice", certificate: "alice" });
});

test("a token does not survive a drop", async () => {
  const client = connect("guest", await logIn("alice", "shop"));
  expect(await client.get("name")).toBe("shop");
  await keyspaces.drop("shop", patiently());
  await expect(client.get("name")).rejects.toThrow("NOT_FOUND");
  await create("shop", { users: ["alice"] });
  await expect(client.get("name")).rejects.toThrow("invalid auth token");
  await setUp("shop");
  await expect(client.get("name")).rejects.toThrow("invalid auth token");
});
