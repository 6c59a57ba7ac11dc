import { inAllFormats, inTextFormats, line } from "./command-line.ts";
import type { EtcdctlCase } from "./etcdctl-case.ts";

/** Cases for lease, lock and elect. */
export const LEASE_CASES: readonly EtcdctlCase[] = [
  line("lease list"),
  ...inTextFormats("lease grant 1000"),
  line("lease grant 1000"),
  line("put --lease={lease} leased/1 one"),

  line("get leased/ --prefix"),
  line("get leased/ --prefix -w json"),
  line("get leased/ --prefix -w fields"),
  ...inTextFormats("lease timetolive {lease}"),
  ...inTextFormats("lease timetolive {lease} --keys"),
  // The second key comes after `timetolive --keys`, because etcd returns keys in any order.
  line("put --lease={lease} leased/2 two"),
  line("put --ignore-lease leased/2 three"),
  line("get leased/ --prefix -w fields"),
  line("lease timetolive 123"),
  line("lease timetolive 123 --keys"),
  line("lease timetolive nonsense"),
  line("lease keep-alive --once {lease}"),
  line("lease keep-alive --once {lease} -w json"),
  line("lease keep-alive --once 123"),
  line("lease keep-alive {lease}", { until: /TTL/ }),
  line("lease keep-alive 123"),
  line("lease grant"),
  line("lease grant nonsense"),
  line("lease grant 9000000001"),
  line("lease revoke 123"),
  line("lease revoke {lease}"),
  line("lease grant 1000"),
  line("put --lease={lease} leased/1 one"),
  line("put --lease={lease} leased/2 two"),
  ...inAllFormats("lease revoke {lease}", "Lease.LeaseRevoke"),
  line("get leased/ --prefix -w json"),
  line("lease list"),
  // These leases expire after 2 s, at different times in the two stores. So no later case lists
  // leases.
  line("lease grant 0"),
  line("lease grant -- -5"),
  line("lock held -- echo inside"),
  { args: ["lock", "held", "--ttl=5", "--", "sh", "-c", "echo $ETCD_LOCK_KEY; exit 3"] },
  line("lock held", { until: /held\/\w+/ }),
  line("lock"),
  line("elect chair me", { until: /me\n/ }),
  line("elect -l chair extra"),
  line("elect chair"),
  line("elect"),
  line("get held --prefix"),
  line("get chair --prefix"),
];
