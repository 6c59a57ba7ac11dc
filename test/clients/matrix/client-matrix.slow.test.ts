// A few cells of the client matrix. Network faults need no cgroups or loop devices. The number of
// failed puts depends on the release of etcd and on the machine's load, so it is not compared here.
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { requireTool } from "../../support/require-tool.ts";
import { cellsNamed } from "./cells.ts";
import { buildPrograms, librariesNamed } from "./libraries.ts";
import { runCell } from "./run-cell.ts";
import { pairsOf, regressionsOf, streamRegressions } from "./verdict.ts";

const CELLS = ["cut-link/follower/7s", "isolation/follower/7s", "all-links-cut/follower/7s"];
const libraries = librariesNamed(["clientv3", "gateway", "sdk"]);

for (const cell of cellsNamed(CELLS)) {
  test(`streams and leases survive as on etcd: ${cell.name}`, {
    timeout: 600_000,
  }, async (context) => {
    for (const tool of ["etcd", "netns", "iptables", "go"]) requireTool(tool, context);
    await buildPrograms(libraries);
    await using directory = await temporaryDirectory();

    const { outcomes } = await runCell(cell, { libraries, directory: directory.path });

    const pairs = pairsOf(outcomes);
    const worse = pairs.filter((pair) => streamRegressions(pair).length > 0);
    expect(worse.flatMap(regressionsOf)).toEqual([]);
    // The fault reached the clients.
    expect(pairs.flatMap(({ etcd }) => etcd.failedPuts)).not.toEqual([]);
  });
}
