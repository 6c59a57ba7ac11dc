import { afterAll, afterEach, beforeAll, beforeEach } from "vitest";
import { PrivateNetwork } from "../support/private-network.ts";
import { isInstalled, requireTool } from "../support/require-tool.ts";

const TOOLS = ["netns", "iptables"] as const;
const NODES = 3;

/**
 * Creates one network for all tests of a file, and ends all faults after each test. Without the
 * tools, the result is `undefined` and the tests are skipped.
 */
export function sharedNetwork(): () => PrivateNetwork | undefined {
  let network: PrivateNetwork | undefined;
  beforeAll(async () => {
    if (TOOLS.every(isInstalled)) network = await PrivateNetwork.open(NODES);
  });
  beforeEach((context) => {
    for (const tool of TOOLS) requireTool(tool, context);
  });
  afterEach(async () => network?.heal());
  afterAll(async () => network?.[Symbol.asyncDispose]());
  return () => network;
}
