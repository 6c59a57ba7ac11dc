// An application for 0.4.0 that names the SDK's types, as wrappers and test doubles do. The guides
// leave most types to inference. Do not adapt it to a later version: its users could not either.
import assert from "node:assert/strict";
import {
  Change,
  type Collection,
  type CollectionChange,
  type ConnectOptions,
  connect,
  type Entry,
  type Lifetime,
  type ListOptions,
  type Namespace,
  open,
  type PageOptions,
  type PutOptions,
  type PutResponse,
  RequestError,
  type TxnBranchResponse,
  type TxnRequest,
  type TxnRequestOperation,
  type TxnResponse,
  type WatchOptions,
} from "holdfast";

interface User {
  readonly name: string;
}

interface FeedOptions extends WatchOptions {
  readonly label?: string;
}

interface AuditedTxn extends TxnResponse {
  readonly user?: string;
}

function save(store: Namespace, key: string, options: PutOptions = {}): Promise<PutResponse> {
  return store.put(key, "value", options);
}

function saveUser(users: Collection<User>, user: User, lifetime?: Lifetime): Promise<void> {
  return users.put(user.name, user, lifetime);
}

async function firstChange(store: Namespace, options: FeedOptions): Promise<Change> {
  const { label: _, ...others } = options;
  for await (const change of store.watch({ prefix: "keys/" }, others)) return change;
  throw new Error("the watch has ended");
}

function summaryOf(answer: TxnBranchResponse): string {
  switch (answer.kind) {
    case "put":
    case "txn":
      return answer.kind;
    case "add":
      return `${answer.value}`;
    case "delete":
      return `${answer.deleted}`;
    case "range":
      return answer.entries.map((entry: Entry) => entry.text()).join();
  }
}

const store = await open();

const { revision } = await save(store, "keys/a", { ttlSeconds: 60 });
const fakeResponse: PutResponse = { kind: "put", revision, previous: undefined };
const fakePut: (key: string, value: string) => ReturnType<Namespace["put"]> = async () =>
  fakeResponse;
assert.equal((await fakePut("keys/a", "value")).revision, revision);

const change: unknown = await firstChange(store, { from: revision, label: "feed" });
assert.ok(change instanceof Change);
assert.equal(change.entry?.text(), "value");

const operations: TxnRequestOperation[] = [{ kind: "add", key: "count", amount: 2 }];
const request: TxnRequest = { compare: [{ key: "count", version: 0 }], then: operations };
const built: AuditedTxn = await store.txn(request);
assert.deepEqual(built.answers.map(summaryOf), ["2"]);

const literal = await store.txn({
  compare: [{ key: "count", version: 0 }],
  then: [{ kind: "put", key: "count", value: "0" }],
  else: [{ kind: "range", keys: "count" }],
});
const [answer] = literal.answers;
assert.ok(answer?.kind === "range");
assert.equal(answer.entries[0]?.text(), "2");

const users = store.collection<User>("users/");
const feed = users.watch();
assert.equal(await saveUser(users, { name: "ann" }), undefined);
const next: CollectionChange<User> | undefined = (await feed.next()).value;
assert.deepEqual(next?.value, { name: "ann" });
const listOptions: ListOptions = { limit: 1 };
for await (const { key } of users.list(listOptions)) assert.equal(key, "ann");
const pageOptions: PageOptions = { limit: 1 };
assert.equal((await users.page(pageOptions)).entries.length, 1);

const connectOptions: ConnectOptions = {};
await assert.rejects(connect([], connectOptions), RequestError);

await store.close();
