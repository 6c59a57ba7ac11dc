import { SeededRandom } from "@holdfast/base";
import { CLIENT_LIMITS, type ClientLimits } from "../src/core/base/client-limits.ts";
import type { RequestError } from "../src/core/base/request-error.ts";
import { SessionClient } from "../src/core/connection/session-client.ts";
import { Holdfast } from "../src/core/holdfast.ts";
import type { Namespace } from "../src/core/namespace.ts";
import { ManualTime } from "./manual-time.ts";
import { MemoryCluster } from "./memory-cluster.ts";

export const N1 = "n1:2379";
export const N2 = "n2:2379";
export const N3 = "n3:2379";

export interface ClientFixture {
  readonly time: ManualTime;
  readonly cluster: MemoryCluster;
  readonly client: Holdfast;
  readonly session: SessionClient;
  /** Connects another client to the same cluster. Call it inside {@link running}. */
  connect(): Promise<Holdfast>;
}

/** A client that is connected to a cluster of three nodes in memory and has not written yet. */
export async function connected(limits: Partial<ClientLimits> = {}): Promise<ClientFixture> {
  const time = new ManualTime();
  const cluster = new MemoryCluster(time, [N1, N2, N3]);
  let seed = 7;
  const newSession = () =>
    new SessionClient(
      {
        clock: time.clock,
        eventLoop: time.eventLoop,
        random: new SeededRandom(seed++),
        transport: cluster,
      },
      { addresses: [N1], limits: { ...CLIENT_LIMITS, ...limits } },
    );
  const nodes = { status: () => Promise.reject(new Error("status is not used in this test")) };
  const clientOf = (one: SessionClient) => new Holdfast(one, nodes, { timeoutMs: 5000 });
  const connect = async () => {
    const other = newSession();
    await other.open({ timeoutMs: 5000 });
    return clientOf(other);
  };
  const session = newSession();
  const opened = session.open({ timeoutMs: 5000 });
  await time.settle();
  await opened;
  return { time, cluster, session, client: clientOf(session), connect };
}

/**
 * Like {@link connected}, after a first write that opened the session. `cluster.seen` is empty
 * again.
 */
export async function connectedWithSession(
  limits: Partial<ClientLimits> = {},
): Promise<ClientFixture> {
  const fixture = await connected(limits);
  const opening = fixture.client.delete("nothing");
  await fixture.time.settle();
  await opening;
  fixture.cluster.seen.length = 0;
  return fixture;
}

/** Runs a test that awaits its calls. The clock advances whenever nothing else can happen. */
export async function running(
  run: (fixture: ClientFixture) => Promise<void>,
  limits: Partial<ClientLimits> = {},
): Promise<void> {
  const fixture = await connectedWithSession(limits);
  await runToEnd(fixture.time, run(fixture));
}

/** Advances the clock whenever nothing else can happen, until the promise settles. */
export async function runToEnd(
  { eventLoop, clock }: ManualTime,
  done: Promise<void>,
): Promise<void> {
  const ended = track(Promise.allSettled([done]));
  while (ended.value === undefined) {
    await new Promise(setImmediate);
    if (!eventLoop.run()) clock.step(clock.now() + 10);
  }
  await done;
}

export async function collect<Item>(items: AsyncIterable<Item>): Promise<Item[]> {
  const all: Item[] = [];
  for await (const item of items) all.push(item);
  return all;
}

/** All keys as `key=value`. */
export async function texts(store: Namespace): Promise<readonly string[]> {
  const { entries } = await store.range({ prefix: "" });
  return entries.map((entry) => `${entry.key}=${entry.text()}`);
}

/** The state of a promise. */
export interface Tracked<Value> {
  value: Value | undefined;
  error: RequestError | undefined;
}

/** Records the result of a promise without waiting for it. */
export function track<Value>(promise: Promise<Value>): Tracked<Value> {
  const watched: Tracked<Value> = { value: undefined, error: undefined };
  promise.then(
    (value) => {
      watched.value = value;
    },
    (error: RequestError) => {
      watched.error = error;
    },
  );
  return watched;
}

/** The version of a key, read through the client. */
export async function versionOf(
  { time, client }: ClientFixture,
  key: string,
): Promise<number | undefined> {
  const entry = track(client.get(key));
  await time.pass(1000);
  return entry.value?.version;
}
