import { expect, test } from "vitest";
import { openEdge } from "../open-edge.ts";
import { SecuredNode } from "../permissions/auth-fixture.ts";

test("serves the page with a policy that allows only its own scripts", async () => {
  const { url } = await openEdge();

  const response = await fetch(`${url}/console`);
  const page = await response.text();

  expect(response.headers.get("content-type")).toBe("text/html; charset=utf-8");
  expect(response.headers.get("content-security-policy")).toMatch(
    /^default-src 'none'; script-src 'self'; style-src 'self';/,
  );
  const [, script = ""] = /<script[^>]* src="([^"]+)"><\/script>/.exec(page) ?? [];
  const loaded = await fetch(`${url}${script}`);
  expect(loaded.headers.get("content-type")).toBe("text/javascript; charset=utf-8");
  expect(loaded.headers.get("cache-control")).toContain("immutable");
  expect(await loaded.text()).toContain("Holdfast");
});

test("sends files uncompressed to clients that do not accept gzip", async () => {
  const { url } = await openEdge();

  const response = await fetch(`${url}/console/`, { headers: { "accept-encoding": "identity" } });

  expect(response.headers.get("content-encoding")).toBeNull();
  expect(await response.text()).toMatch(/^<!doctype html>/);
});

test.each(["/console/assets/none.js", "/console/assets/..%2Findex.js", "/console/assets/toString"])(
  "%s does not exist",
  async (path) => {
    const { url } = await openEdge();

    expect((await fetch(`${url}${path}`)).status).toBe(404);
  },
);

test("describes the node, with its load after a second", async () => {
  const { url } = await openEdge();
  const report = async (since: number) =>
    (await fetch(`${url}/console/node?since=${since}`)).json() as Promise<{ load: number[][] }>;

  await expect.poll(async () => (await report(0)).load.length).toBeGreaterThan(0);
  const { load, ...described } = await report(0);

  expect(described).toMatchObject({ role: "leader", errors: [], hasFaults: false });
  expect(await report(load.at(-1)?.[0] ?? 0)).toMatchObject({ role: "leader" });
  expect((await report(Number.MAX_SAFE_INTEGER)).load).toEqual([]);
});

test("a secured node describes itself only to users, but serves the page for their login", async () => {
  const node = await SecuredNode.open();
  const { url } = node.edge;
  const authorization = node.tokens.get("nothing") ?? "";

  expect((await fetch(`${url}/console`)).status).toBe(200);
  expect((await fetch(`${url}/console/node`)).status).toBe(400);
  expect((await fetch(`${url}/console/node`, { headers: { authorization } })).status).toBe(200);
});

test("only root gets the size of the store", async () => {
  const node = await SecuredNode.open();
  const reportFor = async (user: "nothing" | "root") => {
    const headers = { authorization: node.tokens.get(user) ?? "" };
    return (await fetch(`${node.edge.url}/console/node`, { headers })).json();
  };

  expect(await reportFor("nothing")).not.toHaveProperty("stateBytes");
  expect(await reportFor("root")).toHaveProperty("stateBytes");
});

test("only root sees the clients, with their users", async () => {
  const node = await SecuredNode.open();
  const { url } = node.edge;
  const as = (user: "nothing" | "root") => ({
    headers: { authorization: node.tokens.get(user) ?? "" },
  });
  await fetch(`${url}/v3/kv/put`, { method: "POST", body: '{"key":"YQ=="}', ...as("nothing") });

  expect((await fetch(`${url}/console/clients`)).status).toBe(400);
  expect((await fetch(`${url}/console/clients`, as("nothing"))).status).toBe(403);
  expect(await (await fetch(`${url}/console/clients`, as("root"))).json()).toMatchObject({
    clients: expect.arrayContaining([expect.objectContaining({ user: "nothing" })]),
  });
});

test("a node that cannot know yet whether authentication is on does not describe itself", async () => {
  const { url, replica } = await openEdge();
  replica.hasJoined = false;
  replica.loseLeader();

  expect((await fetch(`${url}/console/node`)).status).toBe(503);

  replica.regainLeader();
  expect((await fetch(`${url}/console/node`)).status).toBe(200);
});
