// Tests the work that a function starts, and its calls to other keyspaces.

import { once } from "node:events";
import { describe, expect, test } from "vitest";
import type { Holder, Holdfast, Namespace, Transaction } from "../src/index.ts";
import { collect, N1, texts } from "./client-fixture.ts";
import { type TrackedClients, withTrackedClients } from "./tracked-clients.ts";

const outcomeOf = (call: Promise<unknown>) =>
  call.then(
    () => "applied",
    ({ code, outcome, message }) => (code === undefined ? message : `${code} ${outcome}`),
  );
const stopped = async ({ signal }: Pick<Holder, "signal">) =>
  signal.aborted || once(signal, "abort");
const times = <Result>(length: number, call: (at: number) => Promise<Result>) =>
  Promise.all(Array.from({ length }, (_, at) => call(at)));

describe("work that outlives its function", () => {
  test("overwrites no key of the next holder", () =>
    withTrackedClients(async (clients) => {
      const { store, rival } = clients;
      let writes: Promise<unknown>[] = [];

      const held = store.withLock("l", async () => {
        await clients.expireLock("l");
        await times(5, (at) => rival.put(`${at}`, "next"));
        writes = [0, 1, 2, 3, 4].map(async (at) => {
          await clients.pause(10 * at);
          await store.put(`${at}`, "former");
        });
        await Promise.all(writes);
      });

      await expect(held).rejects.toMatchObject({ code: "LEASE_LOST" });
      expect(new Set(await Promise.all(writes.map(outcomeOf)))).toEqual(
        new Set(["LEASE_LOST not-applied"]),
      );
      expect(await texts(rival)).toEqual([0, 1, 2, 3, 4].map((at) => `${at}=next`));
    }));

  test("applies no half of a transfer", () =>
    withTrackedClients(async (clients) => {
      const { store } = clients;
      let credit: Promise<unknown> = Promise.resolve();

      const transfer = store.transaction(() => {
        credit = clients.pause(10).then(() => store.add("ben", 30));
        return Promise.all([store.add("ann", -30), credit]);
      });

      expect(await outcomeOf(transfer)).toBe("INVALID_ARGUMENT not-applied");
      await expect(credit).rejects.toThrowErrorMatchingInlineSnapshot(
        `[RequestError: this write comes from work that a transaction function started in an attempt that failed or was retried; write through tx, or after the transaction. If the work is meant to outlive the function, start it inside store.unfenced(). If a shared queue runs it, wrap its tasks in AsyncResource.bind]`,
      );
      expect(await texts(store)).toEqual([]);
    }));

  describe.for(["withLock", "lead"] as const)("of %s", (method) => {
    const rejected = "LEASE_LOST not-applied";

    test.for<[string, string, (clients: TrackedClients, stop: AbortController) => unknown]>([
      ["returns", "applied", () => undefined],
      ["throws", rejected, () => Promise.reject(new Error("mine"))],
      ["is stopped", rejected, (_, stop) => stop.abort()],
      ["loses its lock unnoticed", rejected, (clients) => clients.expireLock("l")],
    ])("if the function %s, is %s", ([, expected, end]) =>
      withTrackedClients(async (clients) => {
        const stop = new AbortController();
        let late: Promise<string>[] = [];
        const writeAfter = (wait: Promise<void>) =>
          outcomeOf(wait.then(() => clients.store.put("k", "")));
        const run = async () => {
          if (late.length > 0) return;
          try {
            await end(clients, stop);
          } finally {
            // The first begins while the release is in flight.
            late = [clients.time.eventLoop.next(), clients.pause(100)].map(writeAfter);
          }
        };

        await outcomeOf(clients.store[method]("l", run, { signal: stop.signal }));

        expect(await Promise.all(late)).toEqual([expected, expected]);
      }),
    );
  });

  test("writes only for the attempt that has committed", () =>
    withTrackedClients(async (clients) => {
      const { store, rival, time } = clients;
      await using lease = await store.lease();
      const late: Promise<string>[] = [];

      await store.transaction(async (tx) => {
        if ((await tx.get("k")) === undefined) await rival.put("k", "1");
        tx.put("k", "2");
        const committing = time.eventLoop.next();
        late.push(outcomeOf(committing.then(() => store.add("mails", 1))));
        late.push(outcomeOf(committing.then(() => lease.revoke())));
      });

      const rejected = "INVALID_ARGUMENT not-applied";
      expect(await Promise.all(late)).toEqual([rejected, rejected, "applied", "applied"]);
      expect(await texts(store)).toEqual(["k=2", "mails=1"]);
    }));

  test("does not reject another holder whose task a shared queue runs in its context", () =>
    withTrackedClients(async (clients) => {
      const { store } = clients;
      const task = Promise.withResolvers<() => Promise<unknown>>();
      let ran: Promise<unknown> = Promise.resolve();
      await outcomeOf(
        store.withLock("a", () => {
          ran = task.promise.then((run) => run());
          throw new Error("mine");
        }),
      );

      await store.withLock("b", (holder) => {
        task.resolve(() => holder.store.put("k", "b"));
        return ran;
      });

      expect(await texts(store)).toEqual(["k=b"]);
    }));

  test("ends lead if a later term depends on it", () =>
    withTrackedClients(async (clients) => {
      const { store } = clients;
      const flush = Promise.withResolvers<void>();
      let flushed: Promise<unknown> | undefined;
      const job = async () => {
        if (flushed !== undefined) return Promise.all([flushed, flush.resolve()]);
        flushed = flush.promise.then(() => store.put("k", ""));
        return clients.expireLock("job");
      };

      expect(await outcomeOf(store.lead("job", job))).toBe("LEASE_LOST not-applied");
    }));

  test("does not include the listeners of a lease that the function has granted", () =>
    withTrackedClients(async ({ store, rival }) => {
      const lease = await store
        .transaction(async () => Promise.reject(await store.lease({ ttlSeconds: 1 })))
        .catch((granted) => granted);
      const written = new Promise((resolve) =>
        lease.lost.addEventListener("abort", () => resolve(outcomeOf(store.put("k", "")))),
      );

      await rival.revokeLease(lease.id);

      expect(await written).toBe("applied");
    }));
});

describe("unfenced", () => {
  test("lets a former leader clean up, through its own store and through the client", () =>
    withTrackedClients(async (clients) => {
      const { store } = clients;
      await times(2, (at) => store.put(`mine/${at}`, ""));
      let runs = 0;

      await store.lead("job", async (holder) => {
        if (++runs > 1) return;
        await clients.expireLock("job");
        await expect(holder.store.delete("mine/0")).rejects.toThrowErrorMatchingInlineSnapshot(
          `[RequestError: this write belongs to a function whose lock, leadership or job is no longer held (claim lost: its lease expired or its key was deleted); await all writes inside the function, and set ttlSeconds higher than the longest pause. For a write that needs no lock, such as a cleanup, use store.unfenced((keys) => …), and write through keys]`,
        );
        await holder.store.namespace("mine/").unfenced((mine) => mine.delete("0"));
        await holder.store.unfenced(() => clients.pause(5).then(() => store.delete("mine/1")));
      });

      expect(await texts(store)).toEqual([]);
    }));

  test("takes reads and writes out of a transaction", () =>
    withTrackedClients(async ({ store }) => {
      const count = () => store.get("runs").then(() => store.add("runs", 1));

      await store.transaction((tx) => store.unfenced(count).then(() => tx.put("k", "")), {
        attemptsMax: 1,
      });

      expect(await texts(store)).toEqual(["k=", "runs=1"]);
    }));
});

describe("a read through another handle than tx", () => {
  test.for<[string, (store: Namespace) => Promise<number>]>([
    ["a collection", async (store) => (await collect(store.collection("b/").list())).length],
    [
      "a list at the revision of an earlier read",
      async (store) => {
        const { revision } = await store.range("seats");
        return (await collect(store.list({ prefix: "b/" }, { revision }))).length;
      },
    ],
    ["a page", async (store) => (await store.page({ prefix: "b/" })).entries.length],
    ["a count", async (store) => (await store.range({ prefix: "b/" }, { countOnly: true })).count],
    [
      "txn",
      async (store) =>
        (await store.txn({ then: [{ kind: "range", keys: { prefix: "b/" } }] })).answers[0]
          ?.count ?? 0,
    ],
    [
      "the second read of a nested transaction",
      (store) =>
        store.transaction(async (tx) => {
          await tx.get("other");
          return (await tx.range({ prefix: "b/" })).entries.length;
        }),
    ],
  ])("by %s lets 5 of 30 guests book 5 seats", ([, count]) =>
    withTrackedClients(async ({ store, rival }) => {
      const book = (client: Holdfast, guest: number) =>
        client.transaction(async (tx) => {
          if ((await count(client)) >= 5) return false;
          tx.put(`b/${guest}`, "1");
          return true;
        });

      const booked = await times(30, (guest) => book(guest % 3 ? store : rival, guest));

      expect(booked.filter(Boolean)).toHaveLength(5);
      expect(await texts(store)).toHaveLength(5);
    }),
  );

  test.for(["returns", "throws"])("is consistent in a function that only reads, and %s", (how) =>
    withTrackedClients(async ({ store, rival }) => {
      await store.put("ann", "100");
      await times(200, (at) => store.put(`many/${at}`, ""));
      const sum = store.transaction(async (tx) => {
        const ann = (await tx.get("ann"))?.json<number>() ?? 0;
        if (ann === 100)
          await rival.transaction((own) => [own.add("ann", -30), own.add("ben", 30)]);
        await rival.add("unrelated", 1);
        await times(200, (at) => store.get(`many/${at}`));
        const total = ann + ((await store.get("ben"))?.json<number>() ?? 0);
        return how === "returns" ? total : Promise.reject(total);
      });

      expect(await sum.catch((total) => total)).toBe(100);
    }),
  );

  test("is named in the conflict that it has caused", () =>
    withTrackedClients(async ({ store, rival }) => {
      const read = async (tx: Transaction) => {
        await tx.get("quiet");
        await rival.add("hits", 1);
        await store.get("hits");
      };

      await expect(
        store.transaction(read, { attemptsMax: 3 }),
      ).rejects.toThrowErrorMatchingInlineSnapshot(
        `[RequestError: the transaction could not commit in its attempts: it ran 3 times, and other writes keep changing "hits"; use add with min or max for a counter or a stock, use append for a log, move slow work out of the function, or raise attemptsMax. Its reads through other handles than tx count too: make them through tx, or inside store.unfenced() if the result does not depend on them]`,
      );
    }));

  test("of a list is one range, which ends where the list has stopped", () =>
    withTrackedClients(async ({ store, rival }) => {
      await times(100, (at) => store.put(`q/${100 + at}`, ""));
      let runs = 0;

      await store.transaction(async (tx) => {
        await collect(store.list({ prefix: "q/" }, { limit: 50 }));
        await rival.delete(["q/140", "q/190"][Math.min(runs++, 1)] as string);
        await times(126, (at) => tx.get(`${at}`));
        tx.put("k", "");
      });

      expect(runs).toBe(2);
    }));

  test("of a quiet key leaves a hot key's transactions in one round", () =>
    withTrackedClients(async ({ store }) => {
      const increment = () =>
        store.transaction(
          async (tx) => {
            const [entry] = await Promise.all([tx.get("n"), store.get("settings")]);
            tx.put("n", `${(entry?.json<number>() ?? 0) + 1}`);
          },
          { attemptsMax: 3 },
        );

      await times(50, increment);

      expect(await texts(store)).toEqual(["n=50"]);
    }));
});

describe.for<[string, (store: Holdfast) => [Holdfast, Holdfast]]>([
  ["another keyspace", (store) => [store, store.keyspace("shop")]],
  ["a keyspace with options", (store) => [store, store.keyspace("shop", { priority: "normal" })]],
  ["the parent of its keyspace", (store) => [store.keyspace("shop"), store]],
])("through %s", ([, handles]) => {
  test("a transaction can neither write nor read", () =>
    withTrackedClients(async ({ store }) => {
      const [own, other] = handles(store);

      expect(await outcomeOf(own.transaction(() => other.add("charged", 30)))).toBe(
        "INVALID_ARGUMENT not-applied",
      );
      await expect(own.transaction(() => other.get("limit"))).rejects.toMatchObject({
        code: "INVALID_ARGUMENT",
        message: expect.stringContaining("store.unfenced()"),
      });
      expect(await texts(other)).toEqual([]);
    }));

  test("a holder writes until it knows of its loss", () =>
    withTrackedClients(async ({ store, time }) => {
      const [own, other] = handles(store);
      const outcomes: string[] = [];

      await outcomeOf(
        own.withLock("l", async () => {
          outcomes.push(await outcomeOf(other.put("held", "")));
          time.clock.skip(10_000);
          outcomes.push(await outcomeOf(other.transaction((tx) => tx.put("lost", ""))));
        }),
      );

      expect(outcomes).toEqual(["applied", "LEASE_LOST not-applied"]);
      expect(await texts(other)).toEqual(["held="]);
    }));
});

test("a write that waits for another keyspace is not sent after the loss of the lock", () =>
  withTrackedClients(async (clients) => {
    const { store } = clients;
    clients.cluster("shop").kill(N1);
    const write = async (holder: Holder) => {
      const written = store.keyspace("shop").put("k", "", { timeoutMs: 60_000 });
      void stopped(holder).then(() => clients.cluster("shop").start(N1));
      await clients.expireLock("l");
      await written;
    };

    expect(await outcomeOf(store.withLock("l", write))).toBe("LEASE_LOST not-applied");
    expect(await texts(store.keyspace("shop"))).toEqual([]);
  }));

describe.for(["withLock", "lead"] as const)("close, during a step of %s,", (method) => {
  const isHeld = async (client: Holdfast) => (await client.leader("l")) !== undefined;

  test("fires the signal, lets the step record itself, and then releases the lock", () =>
    withTrackedClients(async (clients) => {
      const { store, rival, time } = clients;
      const started = Promise.withResolvers<void>();
      const seen: unknown[] = [];
      const step = async (holder: Holder) => {
        started.resolve();
        await clients.pause(600);
        seen.push(holder.signal.reason?.code, await isHeld(rival));
        await holder.store.withLock("inner", (inner) => inner.store.put("done", ""));
        await store.keyspace("shop").put("done", "");
        return "result";
      };
      const held = store[method]("l", step);
      await started.promise;
      const closedAt = time.clock.now();

      const closed = store.close();
      expect(await outcomeOf(store.withLock("new", () => 0))).toBe("CLOSED not-applied");
      await closed;

      expect(time.clock.now() - closedAt).toBe(600);
      expect(seen).toEqual(["CLOSED", true]);
      expect(await held).toBe(method === "lead" ? undefined : "result");
      expect([await texts(rival), await texts(rival.keyspace("shop"))]).toEqual([
        ["done="],
        ["done="],
      ]);
      expect(await outcomeOf(store.get("done"))).toBe("CLOSED not-applied");
    }));

  test("leaves the lock to expire if the step outlasts closeMs", () =>
    withTrackedClients(async (clients) => {
      const { store, rival, time } = clients;
      const started = Promise.withResolvers<void>();
      const held = store.keyspace("shop")[method]("l", async () => {
        started.resolve();
        await clients.pause(6000);
      });
      await started.promise;
      const closedAt = time.clock.now();

      await store.close();

      expect(time.clock.now() - closedAt).toBe(5000);
      expect(await outcomeOf(held)).toBe(method === "lead" ? "applied" : "LEASE_LOST unknown");
      expect(await isHeld(rival.keyspace("shop"))).toBe(true);
    }));

  test("does not wait for its own caller, and fails only the function's watches", () =>
    withTrackedClients(async ({ store, rival, time }) => {
      const startedAt = time.clock.now();
      const next = (keys: Namespace) => outcomeOf(keys.watch("paid", { from: 1 }).next());
      const shipped = next(store).then(() => outcomeOf(store.put("shipped", "")));

      await store[method]("l", async (holder) => {
        const paid = next(holder.store);
        await store.close();
        await holder.store.put("watch", await paid);
      });
      await store.close();

      expect(time.clock.now() - startedAt).toBeLessThan(100);
      expect(await shipped).toBe("CLOSED not-applied");
      expect(await texts(rival)).toEqual(["watch=CLOSED not-applied"]);
    }));

  test("grants no other lock, and waits for a keyspace client that is closing too", () =>
    withTrackedClients(async (clients) => {
      const { store, rival } = clients;
      const shop = store.keyspace("shop");
      const started = Promise.withResolvers<void>();
      void shop[method]("l", async () => {
        started.resolve();
        await clients.pause(100);
        await store.put("done", "");
      });
      await started.promise;
      const lock = outcomeOf(store.lock("m"));

      await Promise.all([shop.close(), store.close()]);

      expect(await lock).toBe("CLOSED not-applied");
      expect(await texts(rival)).toEqual(["done="]);
    }));
});

test("a caller that waits for a lock gets CLOSED", () =>
  withTrackedClients(async (clients) => {
    await clients.rival.lock("l");
    const waiting = [clients.store.lock("l"), clients.store.withLock("l", () => 0)].map(outcomeOf);
    await clients.pause(100);

    await clients.store.close();

    expect(await Promise.all(waiting)).toEqual(["CLOSED not-applied", "CLOSED not-applied"]);
  }));
