import { expect, test } from "vitest";
import { formatClusterConfig } from "./format-cluster-config.ts";
import { parseClusterConfig } from "./parse-cluster-config.ts";

function parse(backup: string) {
  const node = '{ id: n1, client: "127.0.0.1:1", peer: "127.0.0.1:2", data: d }';
  return parseClusterConfig(`cluster: c\nbackup: ${backup}\nnodes: [${node}]`, "c.yaml");
}

test("a backup needs only a target, and survives formatting", () => {
  const config = parse("{ target: file:///backups, retention: 36h }");

  expect(config.backup).toMatchObject({
    target: "file:///backups",
    snapshotEveryMs: 24 * 3_600_000,
    retentionMs: 36 * 3_600_000,
  });
  expect(parseClusterConfig(formatClusterConfig(config), "c.yaml")).toEqual(config);
});

test.each([
  "{}",
  "{ target: /backups }",
  "{ target: file:///b, retention: 5 }",
  "{ target: file:///b, snapshotEvery: 1s }",
  "{ target: file:///b, snapshotEvry: 1h }",
])("the backup %s is rejected", (backup) => {
  expect(() => parse(backup)).toThrowErrorMatchingSnapshot();
});
