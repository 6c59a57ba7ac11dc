import { parseArgs } from "node:util";
import { compareCommands } from "./compare-commands.ts";
import { compareRequests } from "./compare-requests.ts";
import { compareUsers } from "./compare-users.ts";
import { compareWatches } from "./compare-watches.ts";
import { describeReport } from "./describe-report.ts";
import { buildEtcdTools, hasPinnedEtcd } from "./etcd-tools.ts";
import { startPair } from "./stores/store-pair.ts";

const USAGE = `npm run compare -- [--requests N] [--watches N] [--users N] [--etcdctl] [--keyspace] [--seed S] [--nodes N] [--differences N]

  --requests N     number of random requests
  --watches N      number of random steps with writes and watches
  --users N        number of random requests of users with random permissions
  --etcdctl        run all commands of etcdctl
                   (default: 20000 requests, 2000 steps with watches, 5000 requests of users, and etcdctl,
                   each on new clusters)
  --keyspace       use a named keyspace, through nodes that hold none of its replicas;
                   without the requests that list or change members
  --seed S         seed of the random numbers (default: from the clock; printed)
  --nodes N        nodes of each cluster, except for users and etcdctl (default 1)
  --differences N  stop after this many different responses (default 1)`;

const DEFAULT_REQUESTS = 20_000;
const DEFAULT_WATCHES = 2_000;
const DEFAULT_USERS = 5_000;
const USAGE_ERROR = 64;

interface Plan {
  readonly requests: number;
  readonly watches: number;
  readonly users: number;
  readonly etcdctl: boolean;
  readonly keyspace: boolean;
  readonly seed: number;
  readonly nodes: number;
  readonly differencesMax: number;
}

/** Runs `npm run compare`. Resolves with the exit status. */
async function main(args: readonly string[]): Promise<number> {
  const plan = planOf(args);
  if (plan === undefined) {
    show(USAGE);
    return USAGE_ERROR;
  }
  const { requests, watches, users, etcdctl } = plan;
  const isBuilt = await buildEtcdTools();
  if (!isBuilt) show("Go is not installed: comparing with the etcd on the PATH");
  show(
    `seed ${plan.seed}, ${plan.nodes} nodes of each${plan.keyspace ? ", forwarding to a keyspace" : ""}`,
  );
  let isEqual = true;
  if (requests > 0) isEqual = (await timed(() => compareAllRequests(plan))) && isEqual;
  if (watches > 0) isEqual = (await timed(() => compareAllWatches(plan))) && isEqual;
  if (users > 0 && !hasPinnedEtcd())
    show("users are only compared with the pinned release of etcd");
  else if (users > 0) isEqual = (await timed(() => compareAllUsers(plan))) && isEqual;
  if (etcdctl) isEqual = (await timed(() => compareCommands(plan.keyspace))) && isEqual;
  return isEqual ? 0 : 1;
}

/** Returns `undefined` for invalid arguments, and for `--help`. */
function planOf(args: readonly string[]): Plan | undefined {
  const { values: given } = parseArgs({
    args: [...args],
    options: {
      requests: { type: "string" },
      watches: { type: "string" },
      users: { type: "string" },
      etcdctl: { type: "boolean", default: false },
      keyspace: { type: "boolean", default: false },
      seed: { type: "string", default: String(Date.now() % 2 ** 31) },
      nodes: { type: "string", default: "1" },
      differences: { type: "string", default: "1" },
      help: { type: "boolean", default: false },
    },
  });
  const { requests, watches, users } = given;
  const isAll = !given.etcdctl && [requests, watches, users].every((one) => one === undefined);
  const plan = {
    requests: Number(requests ?? (isAll ? DEFAULT_REQUESTS : 0)),
    watches: Number(watches ?? (isAll ? DEFAULT_WATCHES : 0)),
    users: Number(users ?? (isAll ? DEFAULT_USERS : 0)),
    seed: Number(given.seed),
    nodes: Number(given.nodes),
    differencesMax: Number(given.differences),
  };
  const isUsable = Object.values(plan).every((value) => Number.isSafeInteger(value) && value >= 0);
  if (given.help || !isUsable || plan.nodes < 1) return undefined;
  return { ...plan, keyspace: given.keyspace, etcdctl: given.etcdctl || isAll };
}

async function compareAllRequests(plan: Plan): Promise<boolean> {
  await using pair = await startPair(plan.nodes, plan.keyspace);
  const report = await compareRequests(pair, plan);
  show(describeReport(report));
  return report.differences.length === 0;
}

async function compareAllWatches({ nodes, seed, watches, keyspace }: Plan): Promise<boolean> {
  await using pair = await startPair(nodes, keyspace);
  try {
    const report = await compareWatches(pair, { seed, steps: watches });
    show(`watches: ${JSON.stringify(report)}, all received the same events`);
    return true;
  } catch (error) {
    show(`watches: ${String(error)}`);
    return false;
  }
}

async function compareAllUsers({ seed, users, keyspace }: Plan): Promise<boolean> {
  await using pair = await startPair(1, keyspace);
  const { differences, requests, rejected } = await compareUsers(pair, { seed, requests: users });
  for (const difference of differences) show(JSON.stringify(difference));
  show(`users: ${requests} requests, ${rejected} rejected, ${differences.length} differences`);
  return differences.length === 0;
}

async function timed(run: () => Promise<boolean>): Promise<boolean> {
  const began = performance.now();
  const isEqual = await run();
  show(`${((performance.now() - began) / 1000).toFixed(1)} s`);
  return isEqual;
}

function show(text: string): void {
  process.stdout.write(`${text}\n`);
}

if (import.meta.main) process.exit(await main(process.argv.slice(2)));
