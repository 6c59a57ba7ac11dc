import { expect, test } from "vitest";
import { forcedCompaction, shouldReclaim, snapshotsToAbort } from "./space-remedies.ts";

const PINS = {
  diskShare: 0.85,
  pinnedBytes: 50,
  roomBytes: 10,
  deficitBytes: 0,
  isOverQuota: false,
};

test.each([
  ["none on a disk with space", { diskShare: 0.5 }, undefined],
  ["none while they pin less than is free", { pinnedBytes: 5 }, undefined],
  ["optional ones on a low disk", {}, "optional"],
  ["optional ones over the quota", { pinnedBytes: 5, isOverQuota: true }, "optional"],
  ["needed ones too, before puts fail", { diskShare: 0.9 }, "all"],
  ["no needed ones if that makes no room", { diskShare: 1, deficitBytes: 100 }, "optional"],
])("snapshots to abort: %s", (_, change, scope) => {
  expect(snapshotsToAbort({ ...PINS, ...change })).toBe(scope);
});

const PASS = {
  ...{ share: 0.85, hasAlarm: false, hasReleasedFiles: false, hasNewGarbage: true },
  ...{ sinceLastPassMs: 5_000, lastPassMs: 1_000 },
};

test.each([
  ["not with enough space", { share: 0.5, lastPassMs: 0 }, false],
  ["not soon after a long pass", {}, false],
  ["after the pause", { sinceLastPassMs: 20_000 }, true],
  ["immediately during an alarm", { hasAlarm: true, sinceLastPassMs: 0 }, true],
  ["not in a busy loop", { hasAlarm: true, hasNewGarbage: false, sinceLastPassMs: 0 }, false],
])("reclaim space: %s", (_, change, isDue) => {
  expect(shouldReclaim({ ...PASS, ...change })).toBe(isDue);
});

const SPACE = {
  ...{ quotaShare: 0.5, quorumDiskShare: 0.5, isOverQuota: false, hasAlarm: false },
  ...{ isMeasured: true, hasNewHistory: true, mayRetry: true },
};

test.each([
  ["not with enough space", {}, undefined],
  ["near the quota", { quotaShare: 0.95 }, "quota"],
  ["not before the last one is measured", { quotaShare: 0.95, isMeasured: false }, undefined],
  ["not soon after a futile plan", { quotaShare: 0.95, mayRetry: false }, undefined],
  ["if no quorum has disk space", { quorumDiskShare: 0.95 }, "disk"],
])("force a compaction: %s", (_, change, cause) => {
  expect(forcedCompaction({ ...SPACE, ...change })?.cause).toBe(cause);
});
