import { CLUSTER_CASES } from "./cluster-cases.ts";
import { line } from "./command-line.ts";
import type { EtcdctlCase } from "./etcdctl-case.ts";
import { KEY_CASES } from "./key-cases.ts";
import { LEASE_CASES } from "./lease-cases.ts";
import { TXN_CASES } from "./txn-cases.ts";

/** Cases for `watch`. Each starts at a past revision, so that there are events at once. */
const WATCH_CASES: readonly EtcdctlCase[] = [
  ...["1", "2", "3"].map((value) => line(`put w/a ${value}`)),
  line("put w/b 1"),
  line("del w/a"),
  line("put w/end now"),
  line("watch w/a --rev=30", { until: /DELETE\nw\/a\n\n$/ }),
  line("watch w/a --rev=30 --prev-kv", { until: /DELETE\nw\/a\n3\nw\/a\n\n$/ }),
  line("watch w/ --prefix --rev=30", { until: /w\/end\nnow\n$/ }),
  line("watch w/ --prefix --rev=30 -w json", { until: /"key":"dy9lbmQ="[^\n]*\n$/ }),
  line("watch w/ --prefix --rev=30 -w fields", { until: /"Value" : "now"\n"Lease"[^\n]*\n/ }),
  line("watch w/a w/b --rev=30", { until: /DELETE\nw\/a\n\n$/ }),
  line("watch -i", { input: "watch w/end --rev=30\n", until: /now\n$/ }),
  line("watch w/end --rev=30 -- sh -c"),
  { args: ["watch", "w/end", "--rev=30", "--", "env"], until: /ETCD_WATCH_VALUE="?now/ },
  line("watch w/a --rev=2"),
  line("watch"),
  line("watch w/a --rev=30 -w table", { until: /DELETE\nw\/a\n\n$|table/ }),
];

/** The commands that run against etcd and Holdfast, in this order. */
export const ETCDCTL_CASES: readonly EtcdctlCase[] = [
  ...KEY_CASES,
  ...TXN_CASES,
  ...WATCH_CASES,
  ...LEASE_CASES,
  ...CLUSTER_CASES,
];
