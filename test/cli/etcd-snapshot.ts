import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";

const GOLDEN = "../../packages/store/backup/test/golden/etcd-3.7.4.db.gz";

/** Writes a snapshot of etcd with users and 61 keys at revision 64, and returns its path. */
export async function writeEtcdSnapshot(directory: string): Promise<string> {
  const path = join(directory, "etcd.db");
  await writeFile(path, gunzipSync(await readFile(new URL(GOLDEN, import.meta.url))));
  return path;
}
