import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { isInstalled, requireTool } from "../support/require-tool.ts";
import { type EtcdctlPair, startEtcdctlPair } from "./compare-commands.ts";
import { ETCDCTL_CASES } from "./etcdctl/cases.ts";
import { isRun, nameOf } from "./etcdctl/etcdctl-case.ts";

const TOOLS = ["etcd", "etcdctl"];

let pair: EtcdctlPair;

beforeAll(async () => {
  if (TOOLS.every(isInstalled)) pair = await startEtcdctlPair();
});
beforeEach((context) => {
  for (const tool of TOOLS) requireTool(tool, context);
});
afterAll(() => pair?.[Symbol.asyncDispose]());

for (const one of ETCDCTL_CASES.filter(isRun)) {
  test(nameOf(one), async () => {
    const [expected, found] = await Promise.all([pair.etcd.run(one), pair.holdfast.run(one)]);

    expect(found).toEqual(expected);
  });
}
