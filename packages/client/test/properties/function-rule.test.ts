// Generates programs from handles, shapes and endings, and checks the rule of decision 77.
// SEED chooses other programs.

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { toQuery } from "../../src/core/calls/operations.ts";
import type { Holder, Holdfast, Namespace, Transaction } from "../../src/index.ts";
import { KeyvHoldfast } from "../../src/keyv.ts";
import { holdfastDriver } from "../../src/unstorage.ts";
import { collect, N1 } from "../client-fixture.ts";
import { type TrackedClients, withTrackedClients } from "../tracked-clients.ts";

const RUNS = { seed: Number(process.env["SEED"] ?? 77), numRuns: 200 };

/** A way to reach numbers below `prefix` without the function's own handle. */
interface Handle {
  readonly prefix: string;
  readonly keyspace?: string;
  get(store: Holdfast, key: string): Promise<unknown>;
  put(store: Holdfast, key: string): Promise<unknown>;
}

const plain = (prefix: string, handleOf: (store: Holdfast) => Namespace): Handle => ({
  prefix,
  get: async (store, key) => (await handleOf(store).get(key))?.text(),
  put: (store, key) => handleOf(store).put(key, "1"),
});
const HANDLES: Record<string, Handle> = {
  client: plain("", (store) => store),
  namespace: plain("n/", (store) => store.namespace("n/")),
  "own keyspace": plain("", (store) => store.keyspace("default")),
  "other keyspace": { ...plain("", (store) => store.keyspace("shop")), keyspace: "shop" },
  collection: {
    prefix: "n/",
    get: (store, key) => store.collection("n/").get(key),
    put: (store, key) => store.collection("n/").update(key, () => 1),
  },
  list: {
    prefix: "n/",
    get: async (store, key) =>
      (await collect(store.collection("n/").list())).find((one) => one.key === key)?.value,
    put: (store, key) => store.collection("n/").put(key, 1),
  },
  keyv: {
    prefix: "keyv/app/",
    get: (store, key) => keyvOf(store).get(key),
    put: (store, key) => keyvOf(store).set(key, "1"),
  },
  unstorage: {
    prefix: "unstorage/default/",
    get: (store, key) => holdfastDriver(store).getItem(key),
    put: (store, key) => holdfastDriver(store).setItem(key, "1"),
  },
};

function keyvOf(store: Holdfast): KeyvHoldfast {
  return Object.assign(new KeyvHoldfast(store), { namespace: "app" });
}

const SHAPES = ["await", "all", "race", "timer", "forgotten"] as const;
type Shape = (typeof SHAPES)[number];
const DELAY = fc.constantFrom(0, 1, 3, 20, 400);

/** Starts the calls of a group as a program of this shape would, and returns what it awaits. */
async function start(
  clients: TrackedClients,
  shape: Shape,
  calls: readonly { readonly delayMs: number; call(): Promise<unknown> }[],
): Promise<unknown> {
  const delayed = ({ delayMs, call }: (typeof calls)[number]) =>
    delayMs === 0 ? call() : clients.pause(delayMs).then(call);
  const ignore = () => undefined;
  if (shape === "all") return Promise.all(calls.map(delayed));
  if (shape === "race") return Promise.race(calls.map(delayed));
  for (const one of calls) {
    if (shape === "await") await delayed(one);
    else if (shape === "forgotten") delayed(one).catch(ignore);
    else clients.setTimeout(() => void one.call().catch(ignore), one.delayMs);
  }
  return undefined;
}

const groupsOf = <Step>(step: fc.Arbitrary<Step>) =>
  fc.array(
    fc.record({
      shape: fc.constantFrom(...SHAPES),
      steps: fc.array(step, { minLength: 1, maxLength: 3 }),
    }),
    { minLength: 1, maxLength: 3 },
  );

const WRITING_PROGRAM = fc.record({
  groups: groupsOf(fc.record({ handle: fc.constantFrom(...Object.keys(HANDLES)), delayMs: DELAY })),
  ending: fc.constantFrom("return", "throw", "interfere", "close"),
  /** When the lock is lost, the conflict arises, or the client closes. */
  afterMs: DELAY,
  latencyMs: fc.constantFrom(0, 2),
});
type WritingProgram = typeof WRITING_PROGRAM extends fc.Arbitrary<infer Program> ? Program : never;

/** One run of a function. */
interface Run {
  hasEnded: boolean;
  isStopped(): boolean;
}

/** Runs the writes of a program, each with a key of its own, and records when each began. */
class Writes {
  readonly runs: Run[] = [];
  readonly begun: { handle: Handle; key: string; run: Run; isLate: boolean; isStopped: boolean }[] =
    [];
  readonly #clients: TrackedClients;
  readonly #program: WritingProgram;

  constructor(clients: TrackedClients, program: WritingProgram) {
    this.#clients = clients;
    this.#program = program;
    for (const keyspace of ["default", "shop"])
      clients.cluster(keyspace).delaysMs.set(N1, program.latencyMs);
  }

  async run(interfere: () => Promise<unknown>, isStopped = () => false): Promise<void> {
    const [clients, { groups, ending, afterMs }] = [this.#clients, this.#program];
    const run = { hasEnded: false, isStopped };
    if (this.runs.push(run) === 1 && ending !== "return" && ending !== "throw") {
      const end = ending === "close" ? () => clients.store.close() : interfere;
      clients.time.clock.timer(afterMs, () => void end().catch(() => undefined));
    }
    try {
      for (const { shape, steps } of groups) {
        const calls = steps.map(({ handle, delayMs }) => ({
          delayMs,
          call: () => this.#write(handle, run),
        }));
        await start(clients, shape, calls);
      }
      if (ending === "throw") throw new Error("mine");
    } finally {
      run.hasEnded = true;
    }
  }

  /** Waits for all work, and returns each write with the revision at which it has landed. */
  async results() {
    await this.#clients.pause(500);
    const { rival } = this.#clients;
    return Promise.all(
      this.begun.map(async (write) => {
        const { prefix, keyspace = "default" } = write.handle;
        const entry = await rival.keyspace(keyspace).get(prefix + write.key);
        return { ...write, keyspace, revision: entry?.modRevision };
      }),
    );
  }

  #write(name: string, run: Run): Promise<unknown> {
    const [handle, key] = [HANDLES[name] as Handle, `k${this.begun.length}`];
    this.begun.push({ handle, key, run, isLate: run.hasEnded, isStopped: run.isStopped() });
    return Promise.try(() => handle.put(this.#clients.store, key));
  }
}

const LOCK_KEYS = toQuery({ prefix: "l/" }, {});

/** The last revision at which a lock had the key that was created at `token`. */
async function heldUntil(rival: Holdfast, token: number): Promise<number> {
  const { revision: latest } = await rival.range("l/");
  let revision = token;
  for (; revision < latest; revision++) {
    const { entries } = await rival.range({ prefix: "l/" }, { revision: revision + 1 });
    if (entries[0]?.createRevision !== token) break;
  }
  return revision;
}

async function checkHolder(
  method: "withLock" | "lead",
  program: WritingProgram,
  clients: TrackedClients,
): Promise<void> {
  const writes = new Writes(clients, program);
  const holds: { token: number; isStopped: boolean; isHeldAtEnd: boolean }[] = [];
  const hold = async ({ signal, token }: Holder) => {
    const isLost = () => signal.reason?.code === "LEASE_LOST";
    await writes
      .run(() => clients.expireLock("l"), isLost)
      .finally(() => {
        const [range] = clients.cluster().machine.read([LOCK_KEYS]);
        const isHeldAtEnd = range !== undefined && "count" in range && range.count > 0;
        holds.push({ token, isStopped: signal.aborted, isHeldAtEnd });
      });
    return "returned";
  };

  const result = await clients.store[method]("l", hold, { ttlSeconds: 1 }).catch(() => "failed");

  if (program.ending === "close") expect(holds).toMatchObject([{ isHeldAtEnd: true }]);
  const succeeded = result === "returned" && !holds.at(-1)?.isStopped && writes.runs.at(-1);
  for (const { run, keyspace, revision, isLate, isStopped } of await writes.results()) {
    const { token = 0 } = holds[writes.runs.indexOf(run)] ?? {};
    const mustLand = run === succeeded && isLate && program.ending === "return";
    if (revision === undefined) expect(mustLand).toBe(false);
    if (revision === undefined || run === succeeded) continue;
    if (keyspace === "shop") expect(isStopped).toBe(false);
    else expect(revision).toBeLessThanOrEqual(await heldUntil(clients.rival, token));
  }
}

async function checkTransaction(program: WritingProgram, clients: TrackedClients): Promise<void> {
  const { store, rival } = clients;
  const writes = new Writes(clients, program);
  const run = async (tx: Transaction) => {
    await tx.get("read");
    tx.put(`runs/${writes.runs.length}`, "");
    await writes.run(() => rival.put("read", ""));
    await clients.pause(2);
  };

  const outcome = await store.transaction(run).then(
    () => "applied",
    ({ outcome = "not-applied" }) => outcome,
  );

  const landed = (await writes.results()).filter(({ revision }) => revision !== undefined);
  const commits = await collect(rival.list({ prefix: "runs/" }));
  const expected = outcome === "applied" ? [`runs/${writes.runs.length - 1}`] : [];
  if (outcome !== "unknown") expect(commits.map(({ key }) => key)).toEqual(expected);
  for (const { run, keyspace, revision } of landed) {
    expect(outcome).toBe("applied");
    expect(run).toBe(writes.runs.at(-1));
    if (keyspace === "default") expect(revision).toBeGreaterThan(commits[0]?.modRevision ?? 0);
  }
}

test.for<[string, (program: WritingProgram, clients: TrackedClients) => Promise<void>]>([
  ["under a lost lock", (program, clients) => checkHolder("withLock", program, clients)],
  ["under a lost leadership", (program, clients) => checkHolder("lead", program, clients)],
  ["from an attempt that has not committed", checkTransaction],
])("no write lands %s", ([, check]) =>
  fc.assert(
    fc.asyncProperty(WRITING_PROGRAM, (program) =>
      withTrackedClients((clients) => check(program, clients)),
    ),
    RUNS,
  ),
);

const READERS = ["tx", ...Object.keys(HANDLES)];
const KEY = fc.constantFrom("a", "b");
const READING_PROGRAM = fc.record({
  groups: groupsOf(
    fc.record({ handle: fc.constantFrom(...READERS), key: KEY, delayMs: fc.constantFrom(0, 1, 5) }),
  ),
  written: fc.array(KEY, { maxLength: 2 }),
  throws: fc.boolean(),
  isRival: fc.boolean(),
});
type ReadingProgram = typeof READING_PROGRAM extends fc.Arbitrary<infer Program> ? Program : never;
const PREFIXES = new Set(Object.values(HANDLES).map(({ prefix }) => prefix));

/** Writes its number to each key under all prefixes, so that every handle shows the same value. */
async function runReader(
  clients: TrackedClients,
  store: Holdfast,
  tx: Transaction,
  { groups, written, throws }: ReadingProgram,
  number: number,
): Promise<readonly [string, number][]> {
  const seen: [string, number][] = [];
  const read = async (handle: string, key: string) => {
    const value =
      handle === "tx" ? (await tx.get(key))?.text() : await HANDLES[handle]?.get(store, key);
    seen.push([key, Number(value ?? 0)]);
  };
  for (const { shape, steps } of groups)
    await start(
      clients,
      shape,
      steps.map(({ handle, key, delayMs }) => ({ delayMs, call: () => read(handle, key) })),
    );
  if (throws) throw [...seen];
  for (const key of written) for (const prefix of PREFIXES) tx.put(prefix + key, `${number}`);
  if (written.length > 0) tx.append("log/", `${number}`);
  return [...seen];
}

test("each history is serializable, whichever handles its transactions read through", () =>
  fc.assert(
    fc.asyncProperty(fc.array(READING_PROGRAM, { minLength: 2, maxLength: 6 }), (programs) =>
      withTrackedClients(async (clients) => {
        const results = await Promise.all(
          programs.map((program, at) => {
            const store = program.isRival ? clients.rival : clients.store;
            return store
              .transaction((tx) => runReader(clients, store, tx, program, at + 1))
              .catch((thrown) => {
                if (Array.isArray(thrown)) return thrown as [string, number][];
                expect(thrown).toMatchObject({ code: "INVALID_ARGUMENT", outcome: "not-applied" });
                return undefined;
              });
          }),
        );

        const log = await collect(clients.rival.list({ prefix: "log/" }));
        const order = log.map((entry) => entry.json<number>());
        const states = [new Map<string, number>()];
        for (const number of order) {
          const { written } = programs[number - 1] as ReadingProgram;
          states.push(
            new Map([...(states.at(-1) ?? []), ...written.map((key) => [key, number] as const)]),
          );
        }
        for (const [at, seen] of results.entries()) {
          const position = order.indexOf(at + 1);
          const { written, throws } = programs[at] as ReadingProgram;
          expect(position >= 0).toBe(seen !== undefined && written.length > 0 && !throws);
          const possible = position < 0 ? states : states.slice(position, position + 1);
          const explains = (state: Map<string, number>) =>
            (seen ?? []).every(([key, value]) => (state.get(key) ?? 0) === value);
          expect(possible.some(explains)).toBe(true);
        }
      }),
    ),
    RUNS,
  ));
