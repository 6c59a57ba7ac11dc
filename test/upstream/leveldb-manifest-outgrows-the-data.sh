#!/usr/bin/env bash
# classic-level 3.0.0 (LevelDB 1.20): the manifest grows with each compaction, also if the data does not.
#
# It gets the whole first and last key of each new table, uncompressed. No compaction shortens it, and
# `approximateSize` does not count it. Only the next opening replaces it. So with long keys, it becomes the largest file.
#
# Seen on Node 26.15, with ten keys of 2 KiB that are rewritten and compacted 50 times:
#   tables 24 KiB, manifest 499 KiB; after an opening 6 KiB
source "$(dirname "$0")/setup.bash"
install_packages classic-level
cat >check.mjs <<'JS'
import { randomBytes } from "node:crypto";
import { readdirSync, statSync } from "node:fs";
import { ClassicLevel } from "classic-level";

const db = new ClassicLevel("db");
const keys = Array.from({ length: 10 }, () => randomBytes(1024).toString("hex"));
const manifestKiB = () => statSync(`db/${readdirSync("db").find((name) => name.startsWith("MANIFEST"))}`).size >> 10;
for (let round = 0; round < 50; round++) {
  await db.batch(keys.map((key) => ({ type: "put", key, value: "v" })));
  await db.compactRange("0", "z");
}
const [tables, grown] = [(await db.approximateSize("0", "z")) >> 10, manifestKiB()];
await db.close();
await db.open();
const reopened = manifestKiB();
await db.close();
console.log(`tables ${tables} KiB, manifest ${grown} KiB; after an opening ${reopened} KiB`);
process.exit(grown > 10 * tables && reopened < tables ? 0 : 1);
JS
node check.mjs
