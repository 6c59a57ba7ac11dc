import { buildEtcdTools } from "./etcd-tools.ts";

/** Builds the pinned release of etcd for `npm run test:etcd`. Resolves with the exit status. */
export async function main(): Promise<number> {
  if (await buildEtcdTools()) return 0;
  process.stderr.write("etcd cannot be built, because Go is missing. Install Go.\n");
  return 1;
}
