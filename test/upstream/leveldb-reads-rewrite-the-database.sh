#!/usr/bin/env bash
# classic-level 3.0.0 (LevelDB 1.20): after a write of 100 rows, random reads make LevelDB rewrite the whole database.
#
# A `get` that passes one table on its way to another counts against the first one, even if that table's Bloom filter
# has rejected the key without a read. After about 100 such calls LevelDB compacts the table with all tables of the next
# level that it overlaps. A small table with scattered keys overlaps all of them. No option turns this off.
#
# Seen on Node 26.15:
#   100 rows written, no reads: 0 of 41 MiB rewritten
#   then 20,000 random reads: 41 of 41 MiB rewritten
source "$(dirname "$0")/setup.bash"
install_packages classic-level
cat >check.mjs <<'JS'
import { randomBytes, randomInt } from "node:crypto";
import { readdirSync, statSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { ClassicLevel } from "classic-level";

const ROWS = 200_000;
const MIB = 1024 * 1024;
const keyOf = (at) => String(at).padStart(6, "0");
const put = (at) => ({ type: "put", key: keyOf(at), value: randomBytes(200) });
const tables = () => readdirSync("db").filter((name) => name.endsWith(".ldb"));

const db = new ClassicLevel("db", { valueEncoding: "buffer" });
for (let from = 0; from < ROWS; from += 1_000) {
  await db.batch(Array.from({ length: 1_000 }, (_, at) => put(from + at)));
}
await db.compactRange("0", "a");
const sizes = new Map(tables().map((name) => [name, statSync(`db/${name}`).size / MIB]));
const sum = (names) => names.reduce((mib, name) => mib + sizes.get(name), 0);
const all = sum([...sizes.keys()]);

async function report(what) {
  await sleep(5_000);
  const left = new Set(tables());
  const rewritten = sum([...sizes.keys()].filter((name) => !left.has(name)));
  console.log(`${what}: ${rewritten.toFixed(0)} of ${all.toFixed(0)} MiB rewritten`);
  return rewritten / all;
}

await db.batch(Array.from({ length: 100 }, (_, at) => put((at * ROWS) / 100)));
// Opening the database moves these rows from its log into a table.
await db.close();
await db.open();
const idle = await report("100 rows written, no reads");
for (let count = 0; count < 20_000; count++) await db.get(keyOf(randomInt(ROWS)));
const read = await report("then 20,000 random reads");
await db.close();
process.exit(idle === 0 && read > 0.9 ? 0 : 1);
JS
node check.mjs
