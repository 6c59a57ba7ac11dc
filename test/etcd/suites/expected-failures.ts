import type { Exception } from "./outcomes.ts";

/**
 * Tests in which Holdfast behaves differently from etcd. They run, count as failed, and must fail.
 */
export const EXPECTED_FAILURES: readonly Exception[] = [
  {
    why: "etcd rejects changes of members for 5 s after they have connected. Holdfast accepts them as soon as they are safe.",
    tests: ["common/TestMember*/StrictReconfigCheck/NoWaitForQuorum/Peer*"],
  },
  {
    why: "The test rewrites one key until a quota of 52 KiB is full. Holdfast compresses the values and compacts their history in time, so the puts go on.",
    tests: ["common/TestAlarm"],
  },
  {
    why: "After a compaction, etcd answers HashKV for that revision with the hash of the removed history. Holdfast hashes the data that it has.",
    tests: ["common/TestVerifyHashKVAfterCompactAndDefrag"],
  },
  {
    why: "Holdfast adds a member while voters are down, because a new member does not count toward the quorum until it has caught up.",
    tests: ["e2e/TestCtlV3MemberAddAsLearnerWithOneMemberDown/*reject_adding_member"],
  },
  {
    why: "The test expects the cluster id that etcd computes from the URLs. Holdfast gives each new cluster another id.",
    tests: ["e2e/TestCtlV3GetFormat"],
  },
  {
    why: "Holdfast has the metrics of etcd's alerts and dashboard, but not all others, such as etcd_mvcc_put_total.",
    tests: ["e2e/TestNoMetricsMissing", "e2e/TestV3Metrics*"],
  },
  {
    why: "holdfast-etcd is only a server. It lacks the subcommands gateway and grpc-proxy.",
    tests: ["e2e/TestGateway", "e2e/TestGrpcProxy*"],
  },
  {
    why: "holdfast-etcd rejects --discovery-insecure-skip-tls-verify, because the discovery service chooses the members.",
    tests: ["e2e/TestClusterOf3UsingV3Discovery*"],
  },
];

/** Tests that cannot judge another server than etcd. They do not run, and do not count. */
export const OUT_OF_SCOPE: readonly Exception[] = [
  {
    why: "They need failpoints in etcd's code.",
    tests: [
      "e2e/TestDefragNoSpace",
      "e2e/TestFailoverOnDefrag",
      "e2e/TestHTTPHealthHandler",
      "e2e/TestHTTPLivezReadyzHandler",
      "e2e/TestIssue20271",
      "e2e/TestLeaseRevoke*",
      "e2e/TestRecoverSnapshotBackend",
      "e2e/TestReproduce17780",
      "e2e/TestReproduce19406",
      "e2e/TestResumeCompactionOnTombstone",
      "e2e/TestSnapDB*",
    ],
  },
  {
    why: "They open a data directory or a snapshot as a file of bbolt, themselves or with etcdutl.",
    tests: [
      "e2e/TestCompactHashCheckDetectCorruption",
      "e2e/TestCompactHashCheckDetectCorruptionWithFeatureGate",
      "e2e/TestCtlV3AuthSnapshot*",
      "e2e/TestCtlV3DefragOffline",
      "e2e/TestCtlV3Snapshot*",
      "e2e/TestEtcdCorruptHash",
      "e2e/TestEtctlutlMigrate",
      "e2e/TestForceNewCluster_BackendConsistentIndexAheadOfWAL",
      "e2e/TestForceNewCluster_MemberCount",
      "e2e/TestIssue6361",
      "e2e/TestPeriodicCheckDetectsCorruption",
      "e2e/TestRestoreCompactionRevBump",
    ],
  },
  {
    why: "They wait for texts in etcd's log.",
    tests: [
      "common/TestAuthority",
      "e2e/TestBootstrapDefragFlag",
      "e2e/TestBreakConsistentIndexNewerThanSnapshot",
      "e2e/TestCompactHashCheckDetectCorruptionInterrupt*",
      "e2e/TestConnectionRejectMessage",
      "e2e/TestEtcdDeprecatedFlags",
      "e2e/TestEtcdListenMetricsURLsWithMissingClientTLSInfo",
      "e2e/TestEtcdPeer*",
      "e2e/TestServerJsonLogging",
      "e2e/TestSnapshotCatchupEntriesFlag",
      "e2e/TestWarningApplyDuration",
    ],
  },
  {
    why: "They pass without proving anything: they start no server, or accept every response.",
    tests: [
      "e2e/Test*CompletionBash",
      "e2e/TestGrpcproxyAnd*",
      "e2e/TestCurlV3_MaxStreams_ReachLimit*",
    ],
  },
  { why: "They are about the store of API v2.", tests: ["e2e/TestV2Deprecation*"] },
  {
    why: "They need files that the Go module lacks: an earlier release of etcd, or its sample configuration.",
    tests: [
      "e2e/TestClusterUpgradeAfterPromotingMembers",
      "e2e/TestDowngrade*",
      "e2e/TestEtcdExampleConfig",
      "e2e/TestMixVersions*",
      "e2e/TestReleaseUpgrade*",
    ],
  },
];
