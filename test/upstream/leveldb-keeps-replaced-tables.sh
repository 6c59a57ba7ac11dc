#!/usr/bin/env bash
# classic-level 3.0.0 (LevelDB 1.20): the files that a compaction has replaced stay on disk after the last iterator is closed.
#
# An iterator that is open when a compaction ends keeps the old tables. Closing it does not delete them: LevelDB looks for
# unused files only after its next compaction or flush, and when it opens. So an idle database keeps files that it never reads.
#
# Seen on Node 26.15:
#   after the iterator is closed: 2 tables on disk, 1 in use
#   after the next compaction: 1 tables on disk, 1 in use
source "$(dirname "$0")/setup.bash"
install_packages classic-level
cat >check.mjs <<'JS'
import { readdirSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { ClassicLevel } from "classic-level";

const db = new ClassicLevel("db");
async function writeAndCompact() {
  await db.batch(Array.from({ length: 1_000 }, (_, at) => ({ type: "put", key: `k${at}`, value: "v" })));
  await db.compactRange("a", "z");
}
function unusedTables(when) {
  const onDisk = readdirSync("db").filter((name) => name.endsWith(".ldb")).length;
  const inUse = db.getProperty("leveldb.sstables").match(/^ \d+:/gm).length;
  console.log(`${when}: ${onDisk} tables on disk, ${inUse} in use`);
  return onDisk - inUse;
}

await writeAndCompact();
const iterator = db.iterator();
await iterator.next();
await writeAndCompact();
await iterator.close();
await sleep(2_000);
const kept = unusedTables("after the iterator is closed");
await writeAndCompact();
const left = unusedTables("after the next compaction");
await db.close();
process.exit(kept > 0 && left === 0 ? 0 : 1);
JS
node check.mjs
