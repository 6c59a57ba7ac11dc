import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { below, codeOf } from "@holdfast/base";
import { type FuzzTarget, pick, scenarioTarget } from "@holdfast/base/fuzz";
import { MemoryEngine } from "@holdfast/storage";
import { convertDatabase } from "../../src/etcd-file/read-snapshot.ts";

/**
 * etcd 3.7.4 saved it, with 61 keys at revision 64, a deletion at the compact revision, a lease,
 * users and a role.
 */
export const ETCD_SNAPSHOT: Buffer = gunzipSync(
  readFileSync(new URL("../golden/etcd-3.7.4.db.gz", import.meta.url)),
);
/** Most of the file is unused. */
const USED = [...ETCD_SNAPSHOT.keys()].filter((at) => ETCD_SNAPSHOT[at] !== 0);

/**
 * It skips the check of the hash, so that the corruption reaches the parser and the state machine.
 */
export const ETCD_FILE_TARGET: FuzzTarget = scenarioTarget({
  name: "backup-etcd-files",
  inputCount: 100,
  async runScenario(random) {
    const file = Buffer.from(ETCD_SNAPSHOT);
    for (let left = 1 + below(random, 6); left > 0; left--) {
      file[pick(random, USED) + below(random, 3) - 1] = below(random, pick(random, [8, 256]));
    }
    const read = (at: number, bytes: number): Buffer => file.subarray(at, at + bytes);
    await convertDatabase({ size: file.length, read }, new MemoryEngine()).catch(
      (failure: unknown) => {
        if (!/^SNAPSHOT_(DAMAGED|UNSUPPORTED)$/.test(String(codeOf(failure)))) throw failure;
      },
    );
  },
});
