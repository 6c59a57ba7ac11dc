// The cases of `npm run bench -- node`, in the order in which they run.
import type { Case } from "./case.ts";
import { JOB_CASES } from "./job-cases.ts";
import { PEERS } from "./stores.ts";

type Template = Omit<Case, "name" | "title" | "keys">;

/** The group of the cases with the project's targets for single calls, locks, watches and lists. */
const TARGETS = "targets";
const LIST_SIZES = [10_000, 200_000];
const BULK_SIZES = [20_000, 200_000];
const POINT_SIZES = [5_000, 50_000];
const RANGE_SIZES = [1_000, 10_000];

/** The name of each case ends with its size, such as `-10k`. `name` itself becomes a group. */
function sized(name: string, title: string, sizes: readonly number[], template: Template): Case[] {
  return sizes.map((keys) => ({
    ...template,
    name: `${name}-${keys / 1000}k`,
    title: `${title}, ${keys.toLocaleString("en")} keys`,
    groups: [name, ...template.groups],
    keys,
  }));
}

/** Only the smaller size has a target, because both take the same path. */
function withTarget(cases: readonly Case[]): Case[] {
  return cases.map((one, at) =>
    at === 0 ? { ...one, hasTarget: true, groups: [...one.groups, TARGETS] } : one,
  );
}

const COLD = {
  groups: ["cold", TARGETS],
  call: "put",
  callers: 1,
  keys: 1000,
  coldCalls: 5000,
  warmUpSeconds: 0,
  hasTarget: true,
} as const;
const COLD_PUTS: readonly Case[] = [
  {
    ...COLD,
    name: "etcd-put",
    title: "the first 5,000 puts, one at a time, by etcd's client",
    via: "etcd",
    peers: ["etcd"],
  },
  { ...COLD, name: "put", title: "the first 5,000 puts, one at a time", peers: PEERS },
];

const ONE = {
  groups: ["purchases"],
  call: "take",
  callers: 64,
  keys: 1,
  seconds: 2,
  warmUpSeconds: 5,
  hasTarget: true,
} as const;
const FOUR = { ...ONE, applications: 4 } as const;
const BOUNDED = { call: "takeBounded" } as const;
const PURCHASES: readonly Case[] = [
  { ...ONE, name: "hot", title: "one application", peers: PEERS },
  { ...FOUR, name: "hot-4", title: "four applications", peers: PEERS },
  { ...ONE, ...BOUNDED, name: "bounded", title: "bounded add, one application" },
  { ...FOUR, ...BOUNDED, name: "bounded-4", title: "bounded add, four applications" },
  { ...ONE, name: "spread", title: "2,000 keys", keys: 2000, peers: PEERS },
  {
    ...FOUR,
    name: "skew",
    title: "transfers among 1,000 skewed accounts",
    call: "transfer",
    keys: 1000,
  },
  { ...ONE, name: "large", title: "a value of 10 KB", valueBytes: 10_000 },
  { ...FOUR, name: "distant", title: "four applications, 20 ms away", isDistant: true },
];

const LOCK = {
  groups: ["lock", TARGETS],
  call: "withLock",
  hasTarget: true,
  peers: ["etcd"],
} as const;
const LOCKS: readonly Case[] = [
  { ...LOCK, name: "locks", title: "64 uncontended locks", callers: 64, keys: 64 },
  {
    ...LOCK,
    name: "lock-16",
    title: "one lock, 16 waiters in four applications",
    applications: 4,
    callers: 16,
    keys: 1,
  },
];

const WATCH = { groups: ["watch", TARGETS], call: "notify", keys: 1, hasTarget: true } as const;
const WATCHES: readonly Case[] = [
  { ...WATCH, name: "event", title: "a put and its event, one at a time", callers: 1 },
  { ...WATCH, name: "events", title: "256 watches, each with a put in flight", callers: 256 },
];

const BUSY = { groups: ["in-flight"], callers: 256, peers: ["etcd"] } as const;
const IN_FLIGHT = ["put", "get"].flatMap((call) =>
  withTarget(sized(`${call}-256`, `256 ${call}s in flight`, POINT_SIZES, { ...BUSY, call })),
);

const FEATURE = { groups: ["features"], callers: 256, plain: "put" } as const;
const FEATURES: readonly Case[] = [
  ...sized("ttl", "256 puts with a TTL in flight", POINT_SIZES, { ...FEATURE, call: "putWithTtl" }),
  ...sized("update", "256 updates of a collection in flight", POINT_SIZES, {
    ...FEATURE,
    call: "update",
  }),
  { ...FEATURE, name: "add", title: "256 adds to one counter in flight", call: "add", keys: 1 },
  {
    ...FEATURE,
    name: "lease",
    title: "256 leases in flight, each granted and revoked",
    call: "lease",
    keys: 5_000,
  },
];

const GATEWAY = { groups: ["json"], via: "gateway", callers: 32, peers: ["etcd"] } as const;
const JSON_CALLS = [
  ...["put", "get"].flatMap((call) => {
    const title = `JSON gateway, 32 ${call}s in flight`;
    return withTarget(sized(`json-${call}`, title, POINT_SIZES, { ...GATEWAY, call }));
  }),
  ...sized("json-list", "JSON gateway, a range", RANGE_SIZES, {
    ...GATEWAY,
    call: "list",
    callers: 1,
    unit: "keys/s",
  }),
];

const TIMED = { callers: 1, unit: "ms", warmUpSeconds: 0.5 } as const;
const COMMAND = { ...TIMED, groups: ["cli"], via: "command", peers: ["etcd"] } as const;
const COMMANDS = [
  ...sized("cli-get", "the command get, for one key", POINT_SIZES, { ...COMMAND, call: "get" }),
  ...sized("cli-list", "the command get --prefix", RANGE_SIZES, { ...COMMAND, call: "list" }),
];

const ONCE = { callers: 1, calls: 1, unit: "keys/s", warmUpSeconds: 0 } as const;
const BULK_CALL = { ...ONCE, groups: ["bulk"] } as const;
const BULK_COMMAND = { ...ONCE, groups: ["bulk", "cli"], via: "command" } as const;
const BULK = (
  [
    ["mirror", "a new mirror", { ...BULK_CALL, call: "mirror", plain: "list" }],
    ["collection", "a list of a collection", { ...BULK_CALL, call: "collection", plain: "list" }],
    [
      "replay",
      "a watch of past puts",
      { ...BULK_CALL, call: "replay", hasTarget: true, peers: ["etcd"] },
    ],
    ["export", "kv export", { ...BULK_COMMAND, call: "export", peers: ["etcd"] }],
    ["import", "kv import", { ...BULK_COMMAND, call: "import" }],
    ["delete", "a deletion of a prefix", { ...BULK_CALL, call: "delete", peers: ["etcd"] }],
  ] as const
).flatMap(([name, title, template]) => sized(name, title, BULK_SIZES, template));

/** Holdfast serves a repeated list from memory, so a first one is a case of its own. */
function lists(prefix: string, kind: string, more: Partial<Template>): Case[] {
  const groups = [`${prefix}lists`, TARGETS, ...(more.groups ?? [])];
  const list = {
    ...more,
    groups,
    call: "list",
    callers: 1,
    unit: "keys/s",
    hasTarget: true,
  } as const;
  const first = { ...list, ...ONCE, isFirst: true, warmUpSeconds: 1 } as const;
  return [
    ...sized(`${prefix}first-list`, `a first ${kind}`, LIST_SIZES, first),
    ...sized(`${prefix}list`, `a repeated ${kind}`, LIST_SIZES, { ...list, seconds: 0.5 }),
  ];
}

const EMBEDDED = { groups: ["embedded"], isEmbedded: true, peers: ["level"] } as const;
const EMBEDDED_CALLS = ["put", "get"].flatMap((call) => [
  ...[1, 256].flatMap((callers) => {
    const title = `embedded ${call}s, ${callers} in flight`;
    return sized(`embedded-${call}-${callers}`, title, POINT_SIZES, { ...EMBEDDED, call, callers });
  }),
  ...sized(`memory-${call}`, `${call}s in memory, one at a time`, POINT_SIZES, {
    ...EMBEDDED,
    via: "memory",
    peers: [],
    call,
    callers: 1,
  }),
]);

const START = { ...TIMED, groups: ["start"], keys: 0 } as const;
const CONNECT: Case = {
  ...START,
  name: "connect",
  title: "connect, put and close",
  call: "reconnect",
  peers: ["etcd"],
};
const EMBEDDED_START = { ...EMBEDDED, ...START } as const;
const EMBEDDED_STARTS: readonly Case[] = [
  { ...EMBEDDED_START, name: "load", title: "a process that loads the library", call: "load" },
  {
    ...EMBEDDED_START,
    name: "open-memory",
    title: "open in memory, put and close",
    call: "reconnect",
    via: "memory",
    peers: [],
  },
  { ...EMBEDDED_START, name: "open", title: "open a directory, put and close", call: "reconnect" },
  {
    ...EMBEDDED_START,
    name: "start-cluster",
    title: "start and stop a test cluster of three nodes",
    call: "startCluster",
    peers: [],
  },
];

export const CASES: readonly Case[] = [
  ...COLD_PUTS,
  ...PURCHASES,
  ...LOCKS,
  ...WATCHES,
  ...IN_FLIGHT,
  ...FEATURES,
  ...JSON_CALLS,
  ...COMMANDS,
  CONNECT,
  ...lists("", "list", { peers: ["etcd"] }),
  ...BULK,
  ...EMBEDDED_STARTS,
  ...EMBEDDED_CALLS,
  ...lists("embedded-", "embedded list", EMBEDDED),
  ...JOB_CASES,
];
