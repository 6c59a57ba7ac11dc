export interface FilesByProject {
  readonly unit: readonly string[];
  readonly cluster: readonly string[];
  readonly timed: readonly string[];
}

/**
 * The tests that run in `npm run test:slow` and not in `npm test`, which takes a few minutes: tests
 * that take long or need special tools. CI runs both commands. The keys are the projects in
 * vitest.config.ts.
 */
export const SLOW_TESTS: FilesByProject = {
  unit: [
    "packages/dev/test/**/*.test.ts",
    "packages/raft/test/mutants/mutants.test.ts",
    "packages/server/test/gateway-flood.test.ts",
    "packages/sim/test/shrink.test.ts",
    "packages/storage/test/kill/killed-writer.test.ts",
    "packages/storage/test/power-cut/power-cut.test.ts",
    "packages/storage/test/real-files/damaged-segment.test.ts",
    "packages/transport/test/failure-detection.test.ts",
  ],
  cluster: [
    "test/bad-input/**/*.test.ts",
    "test/cli/{claims,compact-and-hash,doctor,import,import-cut-over,members,restore-prefix,snapshots,watch}.test.ts",
    "test/clients/{etcd3-lease,etcdctl-lease,sdk-claims}.test.ts",
    "test/clock/**/*.test.ts",
    "test/cluster/configs-start.test.ts",
    "test/compatibility/etcdctl.test.ts",
    "test/disk/**/*.test.ts",
    "test/faults/disk-and-clock.test.ts",
    "test/failover/{leader-paused,majority-killed}.test.ts",
    "test/install/{instructions,packages}.test.ts",
    "test/leases/**/*.test.ts",
    "test/membership/**/*.test.ts",
    "test/network/**/*.test.ts",
    "test/recovery/**/*.test.ts",
    "test/security/{company-ca,nodes-behind,port-scan}.test.ts",
    "test/server/process.test.ts",
    "test/space/{differing-member,quota}.test.ts",
    "test/transactions/leader-killed.test.ts",
    "test/watch/leader-kills.test.ts",
  ],
  timed: [
    "test/chaos/**/*.test.ts",
    "test/cli/rolling-restart-go.test.ts",
    "test/disk/full-disk.test.ts",
    "test/failover/leader-stopped.test.ts",
    "test/hostile/**/*.test.ts",
    "test/http2/**/*.test.ts",
    "test/load/**/*.test.ts",
    "test/membership/{grow-and-shrink,second-voter}.test.ts",
    "test/network/{partitions,rolling-restart}.test.ts",
    "test/performance/**/*.test.ts",
  ],
};

/**
 * Tests that both commands run. They do more in `test:slow`: they check the environment variable TESTS.
 */
export const SCALED_TESTS: FilesByProject = {
  unit: ["packages/sim/test/runs.test.ts", "packages/state-machine/test/differential.test.ts"],
  cluster: ["test/compatibility/requests.test.ts", "test/upgrade/rolling-upgrade.test.ts"],
  timed: ["test/damage/flipped-bytes.test.ts"],
};
