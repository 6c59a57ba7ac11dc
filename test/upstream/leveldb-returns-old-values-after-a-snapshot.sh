#!/usr/bin/env bash
# classic-level 3.0.0 (LevelDB 1.20): `get` returns an overwritten value if an iterator was open during an earlier compaction.
#
# Each iterator holds a snapshot, so the compaction keeps all versions of a key, and may put them into two adjacent tables.
# LevelDB then moves the table with the newer versions to the next level by itself. `get` stops at the older version above it,
# while a new iterator returns the right value. No call fails. LevelDB fixed this after 1.20 (google/leveldb#320), but the
# latest classic-level, and so `level` 10.0.0, still contains 1.20.
#
# Seen on Node 26.15:
#   without an open iterator: get is wrong for 0 of 120 keys, an iterator for 0
#   with an open iterator: get is wrong for 1 of 120 keys, an iterator for 0
source "$(dirname "$0")/setup.bash"
install_packages classic-level
cat >check.mjs <<'JS'
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { ClassicLevel } from "classic-level";

const KEYS = Array.from({ length: 120 }, (_, at) => `k${1_000 + at}`);
const LAST_VERSION = 6;

async function wrongValues(name, hasIterator) {
  const db = new ClassicLevel(name, { valueEncoding: "buffer", writeBufferSize: 64 << 20 });
  const write = (version) => {
    const value = randomBytes(16 * 1024).fill(version, 0, 1);
    return db.batch(KEYS.map((key) => ({ type: "put", key, value })));
  };
  await write(0);
  await db.close();
  await db.open();
  const iterator = hasIterator ? db.iterator() : undefined;
  for (let version = 1; version <= LAST_VERSION; version++) await write(version);
  await db.compactRange("a", "z");
  await iterator?.close();
  await sleep(1_000);

  const wrong = (values) => values.filter((value) => value[0] !== LAST_VERSION).length;
  const [got, iterated] = [wrong(await db.getMany(KEYS)), wrong(await db.values().all())];
  console.log(`${name}: get is wrong for ${got} of ${KEYS.length} keys, an iterator for ${iterated}`);
  await db.close();
  return got;
}

const without = await wrongValues("without an open iterator", false);
const withIterator = await wrongValues("with an open iterator", true);
process.exit(without === 0 && withIterator > 0 ? 0 : 1);
JS
node check.mjs
