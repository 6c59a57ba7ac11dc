import { type LogFields, silentLogger } from "@holdfast/base";
import { expect, test } from "vitest";
import type { RequestTimes } from "./measured-request.ts";
import { SlowRequests } from "./slow-requests.ts";

const LIMIT_MS = 300;
const CLIENT = { name: "billing", user: "ann", host: "10.0.0.1", port: 4000 };
const PUT = { method: "etcdserverpb.KV/Put", client: CLIENT, keyOf: () => "a/1" };

function createFixture() {
  const time = { now: 0 };
  const lines: LogFields[] = [];
  const slow = new SlowRequests(
    { now: () => time.now, timer: () => () => undefined },
    { ...silentLogger, warn: (fields) => lines.push(fields) },
    LIMIT_MS,
  );
  const end = (at: number, times: RequestTimes, failure?: string): void => {
    time.now = at;
    slow.ended(times, failure, () => PUT);
  };
  return { slow, lines, end };
}

test("a slow request is logged with its client, its key's prefix and the time of each phase", () => {
  const { slow, lines, end } = createFixture();
  const phases = { committedAt: 250, appliedAt: 380, diskMs: 90 };

  end(400, { since: 0, admittedAt: 50, phases });
  end(5_000, { since: 0, admittedAt: 50 }, "there is no leader");

  const common = {
    code: "slow-request",
    method: "etcdserverpb.KV/Put",
    prefix: "a/",
    client: "billing",
    user: "ann",
    from: "10.0.0.1",
    port: 4000,
  };
  expect(lines).toEqual([
    {
      ...common,
      totalMs: 400,
      queueMs: 50,
      consensusMs: 200,
      diskMs: 90,
      applyMs: 130,
      responseMs: 20,
    },
    {
      ...common,
      totalMs: 5_000,
      queueMs: 50,
      why: "there is no leader",
    },
  ]);
  expect(slow.count).toBe(2);
});

test.for([
  ["sessions/4f9c", "sessions/"],
  ["app:sess:4f9c", "app:sess:"],
  ["sessions/4f9c/", "sessions/"],
  ["sessions/0123456789abcdef/cart", "sessions/"],
  ["/registry/pods/kube-system/dns", "/registry/pods/kube-system/"],
  ["4f9c", undefined],
] as const)("the key %s is logged as %s", ([key, prefix]) => {
  const { slow, lines } = createFixture();

  slow.ended({ since: 0 }, undefined, () => ({ ...PUT, keyOf: () => key }));

  expect(lines[0]?.["prefix"]).toBe(prefix);
  expect(Object.values(lines[0] ?? {})).not.toContain(key);
});

test("a repeated request whose write was already committed has no negative times", () => {
  const { lines, end } = createFixture();

  end(900, { since: 500, phases: { committedAt: 100, appliedAt: 850, diskMs: 20 } });

  expect(lines).toMatchObject([{ totalMs: 400, consensusMs: 0, diskMs: 0, applyMs: 350 }]);
});

test("the log has a few lines per second, and says how many it left out", () => {
  const { slow, lines, end } = createFixture();

  for (let request = 0; request < 100; request++) end(1_000, { since: 0 });
  expect(lines).toHaveLength(5);
  end(2_000, { since: 0 });
  end(2_000, { since: 0 });

  expect(lines.map(({ omitted }) => omitted)).toEqual([...Array(5), 95, undefined]);
  expect(slow.count).toBe(102);
});
