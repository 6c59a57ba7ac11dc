#!/usr/bin/env bash
# classic-level 3.0.0: a chained batch keeps its native memory after `write()` has closed it.
#
# Only the garbage collector frees the batch, and V8 does not know its size. So a program that allocates few JavaScript objects
# keeps many written batches in memory. The array form of `batch` frees its memory when it has been written.
#
# Seen on Node 26.15, after 100 batches of 4 MiB:
#   array: resident memory grew by 66 MiB
#   chained: resident memory grew by 380 MiB
source "$(dirname "$0")/setup.bash"
install_packages classic-level
cat >check.mjs <<'JS'
import { ClassicLevel } from "classic-level";

const MIB = 1024 * 1024;
const db = new ClassicLevel("db", { valueEncoding: "buffer" });
await db.open();
const value = Buffer.alloc(4 * MIB);

async function growth(name, write) {
  const before = process.memoryUsage.rss();
  for (let count = 0; count < 100; count++) await write();
  const grown = Math.round((process.memoryUsage.rss() - before) / MIB);
  console.log(`${name}: resident memory grew by ${grown} MiB`);
  return grown;
}

const array = await growth("array", () => db.batch([{ type: "put", key: "k", value }]));
const chained = await growth("chained", () => db.batch().put("k", value).write());
await db.close();
process.exit(chained > 2 * array && chained > 200 ? 0 : 1);
JS
node check.mjs
