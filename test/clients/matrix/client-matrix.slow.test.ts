// A few cells of the client matrix. Network faults need no cgroups or loop devices.
import { temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { requireTool } from "../../support/require-tool.ts";
import { cellsNamed } from "./cells.ts";
import { judgeCell } from "./judge-cell.ts";
import { buildPrograms, librariesNamed } from "./libraries.ts";
import { regressionsOf } from "./verdict.ts";

const CELLS = ["cut-link/follower/7s", "isolation/follower/7s", "all-links-cut/follower/7s"];
const libraries = librariesNamed(["clientv3", "gateway", "sdk"]);

for (const cell of cellsNamed(CELLS)) {
  test(`no client fares worse than on etcd: ${cell.name}`, {
    timeout: 600_000,
  }, async (context) => {
    for (const tool of ["etcd", "netns", "iptables", "go"]) requireTool(tool, context);
    await buildPrograms(libraries);
    await using directory = await temporaryDirectory();

    const { pairs } = await judgeCell(cell, { libraries, directory: directory.path });

    expect(pairs.flatMap(regressionsOf)).toEqual([]);
    // The fault was real.
    expect(pairs.flatMap(({ etcd }) => etcd.failedPuts)).not.toEqual([]);
  });
}
