import { byteCount } from "@holdfast/base";
import { linkTo } from "./address.ts";
import type { ClusterState } from "./cluster-state.ts";

/** Nodes warn from the first share of the quota on, and force compactions from the second. */
const WARNING_SHARE = 0.8;
const COMPACTION_SHARE = 0.9;

/** The quota use of the `default` keyspace on its fullest node. Empty without a quota. */
export function QuotaUse({ state }: { readonly state: ClusterState }) {
  const [fullest] = state.nodes
    .flatMap(({ isUp, report }) => {
      const { stateBytes, quotaBytes = 0 } = report ?? {};
      return isUp && stateBytes !== undefined && quotaBytes > 0 ? { stateBytes, quotaBytes } : [];
    })
    .toSorted((a, b) => b.stateBytes / b.quotaBytes - a.stateBytes / a.quotaBytes);
  if (fullest === undefined) return null;
  const { stateBytes, quotaBytes } = fullest;
  return (
    <section class="card quota">
      <h2>Storage</h2>
      <meter
        aria-label="Quota use"
        max={quotaBytes}
        low={WARNING_SHARE * quotaBytes}
        high={COMPACTION_SHARE * quotaBytes}
        optimum={0}
        value={stateBytes}
      />
      <span>
        {byteCount(stateBytes)} of the {byteCount(quotaBytes)} quota (
        {Math.floor((100 * stateBytes) / quotaBytes)}%)
      </span>
      <a href={linkTo("data")}>Sizes by prefix</a>
    </section>
  );
}
