// Runs beside the compiled recipes of docs/guides/redis.md, with only Node's own test runner.
import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { createServer, get } from "node:http";
import { createInterface } from "node:readline";
import { after, beforeEach, describe, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import fastifyCookie from "@fastify/cookie";
import fastifySession from "@fastify/session";
import { EventSource } from "eventsource";
import express from "express";
import expressSession from "express-session";
import Fastify from "fastify";
import { z } from "zod";
import { commands } from "./commands.js";
import { ExpressStore } from "./express-store.js";
import { fastifyStore } from "./fastify-store.js";
import { backfill, cleanUp } from "./migrate.js";
import { streamOrders } from "./order-events.js";
import { isAllowed } from "./rate-limit.js";
import { store } from "./store.js";
import { saveUser, usersIn } from "./users.js";

const SECRET = "a secret with at least 32 characters";
const LIMIT = { timeout: 120_000 };

beforeEach(() => store.delete({ all: true }));
after(() => store.close());

const times = (length, run) => Promise.all(Array.from({ length }, (_, at) => run(at)));
const entriesOf = async (prefix) => (await store.range({ prefix })).entries;
const textsOf = async (prefix) =>
  Object.fromEntries((await entriesOf(prefix)).map((entry) => [entry.key, entry.text()]));

/** Retries assertions until they hold. `holdfast/testing` is missing beside `@holdfast/client`. */
async function eventually(check) {
  const deadline = performance.now() + 30_000;
  for (;;) {
    try {
      return await check();
    } catch (error) {
      if (performance.now() > deadline) throw error;
      await setTimeout(50);
    }
  }
}

/** Serves until the end of the test, and returns the URL. */
async function serve(t, server) {
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${server.address().port}`;
}

async function assertTtl(key, seconds) {
  const left = await store.timeToLive(key);
  assert.ok(left > seconds / 2 && left <= seconds * 1.05 + 2, `${key} has ${left} s left`);
}

test("each row of the command table does what its command does", LIMIT, async () => {
  const untested = new Set(Object.keys(commands));
  const redis = (command) => {
    untested.delete(command);
    return commands[command]();
  };

  assert.equal(await redis("GET k"), undefined);
  assert.equal(await redis("EXPIRE k 60"), false);
  assert.deepEqual((await times(5, () => redis("SET k v NX"))).filter(Boolean), [true]);
  assert.equal(await redis("EXPIRE k 60"), true);
  assert.ok((await redis("TTL k")) > 0);
  await redis("SET k v");
  assert.equal(await redis("TTL k"), undefined);
  assert.deepEqual([await redis("DEL k"), await redis("DEL k")], [1, 0]);
  await redis("SET k v EX 60");
  await assertTtl("k", 60);
  assert.equal(await redis("GET k"), "v");
  assert.deepEqual((await times(3, () => redis("INCR n"))).sort(), [1, 2, 3]);
  assert.equal((await redis("MGET k n")).map((entry) => entry.text()).join(), "v,3");
  await times(2, (at) => store.put(`users/${at}`, ""));
  const { entries } = await redis("SCAN 0 MATCH users/*");
  assert.equal(entries.map(({ key }) => key).join(), "users/0,users/1");
  const news = await redis("SUBSCRIBE news");
  await times(2, () => redis("PUBLISH news hello"));
  const messages = await times(2, async () => (await news.next()).value.entry.text());
  assert.deepEqual(messages, ["hello", "hello"]);
  news.close();

  assert.deepEqual([...untested], []);
});

/** Each returns a server whose `GET /ACTION` responds with the result of `act`. */
const FRAMEWORKS = {
  "express-session"(act, cookie) {
    const options = { secret: SECRET, resave: false, saveUninitialized: false, cookie };
    const app = express().use(expressSession({ ...options, store: new ExpressStore() }));
    app.get("/:action", async (request, response) => response.send(await act(request)));
    return createServer(app);
  },
  async "@fastify/session"(act, cookie) {
    const app = Fastify().register(fastifyCookie);
    const options = { secret: SECRET, saveUninitialized: false, store: fastifyStore };
    app.register(fastifySession, { ...options, cookie: { ...cookie, secure: false } });
    await app.get("/:action", act).ready();
    return app.server;
  },
};

/** Starts two instances of an application, and logs in to the first. */
async function logIn(t, framework, cookieOptions = { maxAge: 600_000 }) {
  const slow = new EventEmitter();
  const act = async (request) => {
    const { action } = request.params;
    const call = (method) =>
      new Promise((resolve, reject) =>
        request.session[method]((error) => (error ? reject(error) : resolve())),
      );
    if (action === "login") {
      await call("regenerate");
      request.session.user = "ann";
    }
    if (action === "logout") await call("destroy");
    if (action === "logout-without-callback") await request.session.destroy();
    if (action.startsWith("slow")) await new Promise((resume) => slow.emit("request", resume));
    if (action.endsWith("write")) request.session.note = Math.random();
    return request.session?.user ?? "nobody";
  };
  const urls = await times(2, async () =>
    serve(t, await FRAMEWORKS[framework](act, cookieOptions)),
  );
  const response = await fetch(`${urls[0]}/login`);
  await response.text();
  const headers = { cookie: response.headers.get("set-cookie").split(";")[0] };
  const request = async (action, instance = 1) =>
    (await fetch(`${urls[instance]}/${action}`, { headers })).text();
  return { request, slow };
}

for (const framework of Object.keys(FRAMEWORKS)) {
  describe(framework, LIMIT, () => {
    for (const logout of ["logout", "logout-without-callback"]) {
      test(`instances share a session until ${logout}`, async (t) => {
        const { request } = await logIn(t, framework);

        const users = await times(20, (at) => request("write", at % 2));
        assert.deepEqual(new Set(users), new Set(["ann"]));
        assert.equal(await request(logout), "nobody");

        await eventually(async () => assert.equal(await request("read", 0), "nobody"));
        assert.deepEqual(await entriesOf("sessions/"), []);
      });
    }

    for (const end of ["logout", "login"]) {
      for (const action of ["slow-read", "slow-write"]) {
        test(`a ${action} does not restore the old session after a ${end}`, async (t) => {
          const { request, slow } = await logIn(t, framework);
          const response = request(action, 0);
          const [resume] = await once(slow, "request");

          await request(end);
          resume();

          assert.equal(await response, "ann");
          assert.equal(await request("read"), "nobody");
        });
      }
    }

    test("a session has its cookie's TTL, and a request renews it", async (t) => {
      const { request } = await logIn(t, framework);
      const [{ key }] = await entriesOf("sessions/");
      await assertTtl(key, 600);

      await store.expire(key, { ttlSeconds: 100 });
      await request("read");

      await assertTtl(key, 600);
    });

    test("a session without an expiry date lasts a day", async (t) => {
      await logIn(t, framework, {});

      await assertTtl((await entriesOf("sessions/"))[0].key, 86_400);
    });
  });
}

describe("the rate limiter", LIMIT, () => {
  test("allows exactly the limit of concurrent calls for each user", async () => {
    const allowed = await times(300, () => isAllowed("ann"));

    assert.equal(allowed.filter(Boolean).length, 100);
    assert.equal(await isAllowed("ben"), true);
  });

  test("starts a new window although rejected calls keep arriving", async () => {
    assert.equal(await isAllowed("ann", 1, 1), true);

    await eventually(async () => assert.equal(await isAllowed("ann", 1, 1), true));
  });
});

describe("the secondary index", LIMIT, () => {
  test("gives an email address to one of several concurrent users", async () => {
    const user = { email: "a@example.com", city: "Oslo" };

    const results = await Promise.allSettled([..."abcde"].map((id) => saveUser(id, user)));

    assert.equal(results.filter(({ status }) => status === "fulfilled").length, 1);
    assert.deepEqual(await usersIn("Oslo"), [user]);
  });

  test("agrees with the records during and after concurrent changes", async () => {
    const cities = ["Biel", "Biel/Bienne", "Oslo"];

    await times(4, async (writer) => {
      for (let step = writer; step < writer + 15; step++) {
        const [id, city] = [`${step % 2}`, cities[step % 3]];
        const user = step % 5 === 4 ? undefined : { email: `${id}-${step % 4}`, city };
        const [found] = await Promise.all([usersIn("Biel"), saveUser(id, user)]);
        for (const one of found) assert.equal(one?.city, "Biel");
      }
    });
    await times(2, (id) => saveUser(`${id}`, { email: `${id}-1`, city: cities[id] }));

    assert.deepEqual(await usersIn("Biel"), [{ email: "0-1", city: "Biel" }]);
    await saveUser("0", undefined);
    assert.deepEqual(Object.keys(await textsOf("users")), [
      "users-by-city/Biel%2FBienne/1",
      "users-by-email/1-1",
      "users/1",
    ]);
  });
});

/** Reads a number of events, and disconnects. */
async function readEvents(url, lastId, count) {
  const headers = lastId === undefined ? {} : { "last-event-id": lastId };
  const [response] = await once(get(url, { headers, agent: false }), "response");
  const events = [{}];
  for await (const line of createInterface(response.on("error", () => undefined))) {
    const [, field, value] = /^(\w+): ?(.*)/.exec(line) ?? [];
    if (field !== undefined) events.at(-1)[field] = value;
    else if (events.length === count) break;
    else events.push({});
  }
  response.destroy();
  return events.map(({ event, id, data }) => ({ id, key: event ?? JSON.parse(data).key }));
}

const keysOf = (events) => events.map(({ key }) => key).join();

describe("server-sent events", LIMIT, () => {
  test("resume after each event of a transaction", async (t) => {
    const url = await serve(t, createServer(streamOrders));
    const events = await readEvents(url, undefined, 2);
    await store.transaction((tx) => {
      for (const name of "abc") tx.put(`orders/${name}`, "two\n\nlines");
    });
    await store.delete("orders/a");

    while (events.length < 6) events.push(...(await readEvents(url, events.at(-1).id, 1)));

    assert.equal(keysOf(events), "reset,ready,orders/a,orders/b,orders/c,orders/a");
  });

  test("start again after a compacted or an invalid cursor", async (t) => {
    const url = await serve(t, createServer(streamOrders));
    const [, { id }] = await readEvents(url, undefined, 2);
    await store.put("orders/a", "new");
    await store.delete("orders/a");
    await store.compact((await store.put("orders/b", "new")).revision);

    for (const cursor of [id, "nonsense"]) {
      assert.deepEqual(await readEvents(url, cursor, 2), [
        { id: "", key: "reset" },
        { id: undefined, key: "orders/b" },
      ]);
    }
  });

  test("close the watch when the browser disconnects", async (t) => {
    const url = await serve(t, createServer(streamOrders));
    const watch = t.mock.method(store, "watch");

    await readEvents(url, undefined, 1);

    await assert.rejects(watch.mock.calls[0].result.next(), { code: "ABORTED" });
  });

  test("keep the browser's copy current through lost connections", async (t) => {
    const server = createServer(streamOrders);
    const url = await serve(t, server);
    globalThis.EventSource = class extends EventSource {
      constructor(path) {
        super(new URL(path, url));
      }
    };
    await store.put("orders/0", "old");
    const { orders, source } = await import("./browser.js");
    t.after(() => source.close());
    const isCurrent = async () =>
      assert.deepEqual(Object.fromEntries(orders), await textsOf("orders/"));
    await eventually(isCurrent);

    // The browser resumes after the first loss, and must start again after the second.
    for (const at of [1, 2]) {
      server.closeAllConnections();
      await store.delete(`orders/${at - 1}`);
      const { revision } = await store.put(`orders/${at}`, "new");
      if (at === 2) await store.compact(revision);
      await eventually(isCurrent);
    }
  });
});

/** The releases in the guide's table. Each requires the field that it reads. */
const RELEASES = [
  { reads: "name", writes: ["name"] },
  { reads: "name", writes: ["name", "displayName"] },
  { reads: "displayName", writes: ["name", "displayName"] },
  { reads: "displayName", writes: ["displayName"] },
].map(({ reads, writes }) => {
  const fields = (value) => Object.fromEntries(writes.map((field) => [field, value]));
  const schema = z.object({ ...fields(z.string().optional()), [reads]: z.string() });
  const profiles = store.collection("profiles/", schema);
  return {
    read: async (key) => (await profiles.get(key))?.[reads],
    rename: (key, name) => profiles.update(key, (profile) => ({ ...profile, ...fields(name) })),
  };
});

describe("the schema migration", LIMIT, () => {
  test("lets each release read what its neighbor writes, and keeps other fields", async () => {
    const keys = Array.from({ length: 110 }, (_, at) => `${1000 + at}`);
    const profile = JSON.stringify({ name: "first", plan: "pro" });
    await Promise.all(
      keys.map((key) => store.put(`profiles/${key}`, profile, { ttlSeconds: 900 })),
    );
    const deploy = async (at, key) => {
      const [old, next] = RELEASES.slice(at - 1);
      await next.rename(key, "by the new release");
      assert.equal(await old.read(key), "by the new release");
      await old.rename(key, "by the old release");
      assert.equal(await next.read(key), "by the old release");
    };

    await deploy(1, keys[0]);
    await backfill();
    await deploy(2, keys[1]);
    await deploy(3, keys[2]);
    await cleanUp();

    assert.deepEqual(
      (await entriesOf("profiles/")).map((entry) => entry.json()),
      keys.map((_, at) => ({ displayName: at < 3 ? "by the old release" : "first", plan: "pro" })),
    );
    await assertTtl("profiles/1109", 900);
  });

  test("neither overwrites a concurrent change nor restores a deleted record", async () => {
    await times(30, (at) => RELEASES[0].rename(`${10 + at}`, "old"));
    const progress = store.watch({ prefix: "profiles/" });

    const job = backfill();
    await progress.next();
    progress.close();
    await Promise.all([RELEASES[1].rename("38", "new"), store.delete("profiles/39"), job]);

    assert.equal(await RELEASES[2].read("38"), "new");
    assert.equal(await store.get("profiles/39"), undefined);
  });
});
