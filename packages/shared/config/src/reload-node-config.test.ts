import { expect, test } from "vitest";
import { parseClusterConfig } from "./parse-cluster-config.ts";
import { reloadNodeConfig } from "./reload-node-config.ts";
import { type NodeFlags, resolveNodeConfig } from "./resolve-node-config.ts";

function resolved(settings: string, flags: NodeFlags = {}) {
  const text = `cluster: demo\nnodes: [{ id: n1, client: "h:1", peer: "h:2", data: d }]\n${settings}`;
  return resolveNodeConfig({ config: parseClusterConfig(text, "demo"), nodeId: "n1", flags });
}

test("a running node takes over some settings, and names the others", () => {
  const running = resolved("backup: { target: 'file:///a', retention: 1h }\nlogLevel: warn");
  const read = resolved(`
limits: { slowRequestMs: 50, stallLimitMs: 5000, keyIndexBytes: 0 }
compaction: { mode: revision, retention: 100 }
healing: { deadAfterMs: 5000 }
backup: { target: "file:///b", retention: 2h }
raft: { heartbeatMs: 50 }
audit: { file: audit.log }`);

  const { resolved: next, changed, needRestart } = reloadNodeConfig(running, read);

  expect(changed).toEqual({
    logLevel: "info",
    "limits.slowRequestMs": 50,
    "compaction.mode": "revision",
    "compaction.retention": 100,
    "healing.deadAfterMs": 5000,
    "backup.retention": "7200000ms",
  });
  expect(needRestart).toEqual([
    "raft.heartbeatMs",
    "limits.stallLimitMs",
    "limits.keyIndexBytes",
    "backup.target",
    "audit.file",
  ]);
  expect(next.config.limits).toMatchObject({ slowRequestMs: 50, stallLimitMs: 30_000 });
  expect(next.config.backup).toMatchObject({ target: "file:///a", retentionMs: 7_200_000 });
  expect(next.config.raft).toEqual(running.config.raft);
  expect(next.logLevel).toBe("info");
});

test("a flag continues to override the file", () => {
  const flags = { logLevel: "error", quotaBytes: "5" };

  const { changed, needRestart } = reloadNodeConfig(
    resolved("", flags),
    resolved("logLevel: debug\nlimits: { quotaBytes: 9 }", flags),
  );

  expect([changed, needRestart]).toEqual([{}, []]);
});

test("a removed backup needs a restart", () => {
  const { needRestart } = reloadNodeConfig(
    resolved("backup: { target: 'file:///a' }"),
    resolved(""),
  );

  expect(needRestart).toContain("backup.target");
});
