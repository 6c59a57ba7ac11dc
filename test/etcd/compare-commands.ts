import { isDeepStrictEqual } from "node:util";
import { type TemporaryDirectory, temporaryDirectory } from "@holdfast/testkit";
import { ETCDCTL_CASES } from "./etcdctl/cases.ts";
import { EtcdctlSide } from "./etcdctl/compare-case.ts";
import { isRun, nameOf } from "./etcdctl/etcdctl-case.ts";
import { type StorePair, startPair } from "./stores/store-pair.ts";

/** The cases that list or change the members: see {@link StorePair.isKeyspace}. */
const OF_MEMBERS = /^member | --cluster/;

/** A new node of etcd and one of Holdfast, both used with etcdctl. */
export class EtcdctlPair implements AsyncDisposable {
  readonly etcd: EtcdctlSide;
  readonly holdfast: EtcdctlSide;
  readonly #pair: StorePair;
  readonly #directories: readonly TemporaryDirectory[];

  constructor(pair: StorePair, directories: readonly [TemporaryDirectory, TemporaryDirectory]) {
    this.#pair = pair;
    this.#directories = directories;
    const { etcd, holdfast } = pair.clusters;
    const [endpoints, peers] = [etcd.endpoints, etcd.nodes.map(({ peer }) => peer)];
    this.etcd = new EtcdctlSide({ endpoints, peers, directory: directories[0].path });
    this.holdfast = new EtcdctlSide({
      endpoints: pair.endpoints,
      peers: holdfast.nodes.map(({ peer }) => peer),
      directory: directories[1].path,
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#pair[Symbol.asyncDispose]();
    await Promise.all(this.#directories.map((directory) => directory.remove()));
  }
}

export async function startEtcdctlPair(isKeyspace = false): Promise<EtcdctlPair> {
  const directories = await Promise.all([temporaryDirectory(), temporaryDirectory()]);
  return new EtcdctlPair(await startPair(1, isKeyspace), directories);
}

/**
 * Runs all cases against both stores and prints the differences. Resolves with whether there were
 * none.
 */
export async function compareCommands(isKeyspace = false): Promise<boolean> {
  await using pair = await startEtcdctlPair(isKeyspace);
  let different = 0;
  const cases = ETCDCTL_CASES.filter(
    (one) => isRun(one) && !(isKeyspace && OF_MEMBERS.test(nameOf(one))),
  );
  for (const one of cases) {
    const [etcd, holdfast] = await Promise.all([pair.etcd.run(one), pair.holdfast.run(one)]);
    if (isDeepStrictEqual(etcd, holdfast)) continue;
    different += 1;
    const lines = [JSON.stringify(etcd), JSON.stringify(holdfast)];
    process.stdout.write(`${nameOf(one)}\n  etcd      ${lines[0]}\n  holdfast  ${lines[1]}\n`);
  }
  const left = ETCDCTL_CASES.length - cases.length;
  process.stdout.write(
    `etcdctl: ${cases.length} cases, ${different} differ, ${left} are not run\n`,
  );
  return different === 0;
}
