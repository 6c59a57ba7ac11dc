import { readFileSync } from "node:fs";
import { type Problem, problemOfStatusError, problemText } from "@holdfast/base";
import { expect, test } from "vitest";
import { CLIENT_DEFINITION } from "./generated/definitions.ts";
import type { DescribeNodeReply } from "./generated/holdfast/v1/DescribeNodeReply.ts";
import { decodeNodeProblems, encodeNodeProblems, type WireNodeProblems } from "./problem-codec.ts";

const [reason, members, port, host] = ["<reason>", ["n1", "n2"], "peer", "n4.example"];
const FIELDS: { readonly [Code in Problem["code"]]: object } = {
  "no-leader": {},
  "awaiting-leader": { reason },
  "not-serving": { reason },
  "peer-not-serving": { peer: "n2", reason },
  rebuilding: { reason },
  "write-throttle": { members },
  quota: { stateBytes: 900, quotaBytes: 1_000 },
  "disk-full": { reason },
  "alarm-nospace": { memberId: "18446744073709551615" },
  "alarm-corrupt": { memberId: "0" },
  "quota-exhausted": { members },
  "disks-full": { members },
  "long-keys": { members },
  "raised-by-client": { members },
  "data-diverged": { members },
  "certificate-expiry": { port, ca: "CN=test", daysLeft: 2.5 },
  "certificate-unusable": { port, reason },
  "certificate-files-invalid": { port, reason },
  "shared-ca": {},
  "dns-no-record": { host },
  "dns-timeout": { host },
  "compacted-for-quota": { keyspace: "shop", revision: 7 },
  "compacted-for-long-keys": { keyspace: "shop", revision: 7 },
  "compacted-for-disk": { keyspace: "shop", revision: 7 },
  uncoded: { text: "<text>" },
};
const ALL = Object.entries(FIELDS).map(([code, fields]) => ({ code, ...fields }) as Problem);

function overTheWire(reply: DescribeNodeReply): WireNodeProblems {
  const admin = CLIENT_DEFINITION["holdfast.v1.Admin"] as unknown as {
    readonly DescribeNode: {
      responseSerialize(reply: DescribeNodeReply): Buffer;
      responseDeserialize(bytes: Buffer): WireNodeProblems;
    };
  };
  return admin.DescribeNode.responseDeserialize(admin.DescribeNode.responseSerialize(reply));
}

test("every problem keeps its code and fields, and older clients get its text", () => {
  const node = {
    problems: ALL,
    warnings: ALL.slice(0, 2),
    restartProblems: ALL.slice(2, 4),
    putsRejection: ALL[4],
    forcedCompactions: ALL.slice(5, 6),
    isHealingPaused: true,
  };

  const wire = overTheWire(encodeNodeProblems(node));

  expect(decodeNodeProblems(wire)).toEqual(node);
});

test.each(["of-a-later-release", "constructor"])("the unknown code %s keeps its text", (code) => {
  const wire = overTheWire({ coded: { problems: [{ code, text: "<text>" }] } });

  expect(decodeNodeProblems(wire).problems).toEqual([{ code: "uncoded", text: "<text>" }]);
});

test.each([
  ["etcdserver: no leader", "no-leader"],
  ["memberID:7 alarm:NOSPACE", "alarm-nospace"],
  ["memberID:7 alarm:CORRUPT ", "alarm-corrupt"],
  ["this node was removed from its cluster", "uncoded"],
])("the status error %j of etcd is %s", (text, code) => {
  expect(problemOfStatusError(text).code).toBe(code);
});

test("the reference lists every code with its fields", () => {
  const page = new URL("../../../../docs/reference/diagnostics.md", import.meta.url);
  const rows = readFileSync(page, "utf8").split("## Problem codes")[1]?.split("\n") ?? [];

  for (const [code, fields] of Object.entries(FIELDS)) {
    const listed = rows.find((row) => row.startsWith(`| \`${code}\``))?.split("|")[2];
    expect(listed && (listed.match(/\w+/g) ?? []), code).toEqual(Object.keys(fields));
  }
});

test("the wording of each problem", () => {
  expect(ALL.map((one) => `${one.code}: ${problemText(one)}`).join("\n")).toMatchSnapshot();
});
