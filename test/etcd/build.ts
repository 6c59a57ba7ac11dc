import { buildEtcdTools, hasPinnedEtcd } from "./etcd-tools.ts";

/** Builds the pinned release of etcd for `npm run test:etcd`. Resolves with the exit status. */
export async function main(): Promise<number> {
  // Without this check, the tests that need this release would be skipped.
  if ((await buildEtcdTools()) && hasPinnedEtcd()) return 0;
  process.stderr.write(
    "The pinned release of etcd is missing. Install Go, and unset HOLDFAST_ETCD_TOOLS.\n",
  );
  return 1;
}
