#!/usr/bin/env bash
# classic-level 3.0.0 (LevelDB 1.20): compacting the whole range frees no space for rows that are on the lowest level.
#
# `compactRange` moves data from level to level, but never rewrites the lowest level that has any. If a snapshot is open
# while deleted rows are compacted, rows and deletions arrive there together. Once the snapshot is closed, nothing needs
# them, and further compactions of the whole range still leave them on disk. Two deletions of keys that do not exist, one
# below and one above all others, make the next compaction free the space.
#
# Seen on Node 26.15:
#   8 MiB deleted, snapshot open, compacted twice: 8.0 MiB on disk
#   snapshot closed, compacted three times: 8.0 MiB on disk
#   two keys that do not exist deleted, compacted: 0.0 MiB on disk
source "$(dirname "$0")/setup.bash"
install_packages classic-level
cat >check.mjs <<'JS'
import { randomBytes } from "node:crypto";
import { ClassicLevel } from "classic-level";

const MIB = 1024 * 1024;
const db = new ClassicLevel("db", { valueEncoding: "buffer" });
const keys = Array.from({ length: 64 }, (_, at) => `key ${at}`);
const compact = async (times) => {
  for (let at = 0; at < times; at++) await db.compactRange("a", "z");
};
const sizes = [];
const report = async (what) => {
  const size = (await db.approximateSize("a", "z")) / MIB;
  sizes.push(size);
  console.log(`${what}: ${size.toFixed(1)} MiB on disk`);
};

await db.batch(keys.map((key) => ({ type: "put", key, value: randomBytes(MIB / 8) })));
const snapshot = db.snapshot();
await db.batch(keys.map((key) => ({ type: "del", key })));
await compact(2);
await report("8 MiB deleted, snapshot open, compacted twice");
await snapshot.close();
await compact(3);
await report("snapshot closed, compacted three times");
await db.batch(["a", "z"].map((key) => ({ type: "del", key })));
await compact(1);
await report("two keys that do not exist deleted, compacted");
await db.close();
const [held, kept, freed] = sizes;
process.exit(held > 7 && kept > 7 && freed < 1 ? 0 : 1);
JS
node check.mjs
