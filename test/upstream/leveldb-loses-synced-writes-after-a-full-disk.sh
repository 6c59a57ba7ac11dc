#!/usr/bin/env bash
# classic-level 3.0.0 (LevelDB 1.20): after one write fails for lack of space, LevelDB accepts later writes with
# `sync: true`, returns them while the database is open, and has lost all of them when it is opened again.
#
# The failed write leaves half a record in LevelDB's log. LevelDB continues behind it, at an offset that it did not
# correct, so recovery cannot read what follows. Nothing reports an error: neither the writes nor the next open.
#
# A limit on the size of files stands in for the full disk (both are errors of write(2)); it is lifted before the later writes.
#
# Seen on Node 26.15, Linux x64:
#   rejected by the full disk: LEVEL_IO_ERROR
#   acknowledged afterwards: 100 of 100, readable while open: 100
#   after closing and opening again: 0 of 100
#
# Needs prlimit (util-linux).
source "$(dirname "$0")/setup.bash"
install_packages classic-level
cat >check.mjs <<'JS'
import { execFileSync } from "node:child_process";
import { readdirSync, statSync } from "node:fs";
import { ClassicLevel } from "classic-level";

const limitFiles = (bytes) => execFileSync("prlimit", ["--pid", `${process.pid}`, `--fsize=${bytes}:unlimited`]);
const COUNT = 100;
const count = async (db) => {
  let found = 0;
  for (let i = 0; i < COUNT; i++) if ((await db.get(`later-${i}`)) !== undefined) found++;
  return found;
};

let db = new ClassicLevel("db");
await db.open();
await db.put("first", "x".repeat(5_000), { sync: true });
const log = readdirSync("db").find((name) => name.endsWith(".log"));
limitFiles(statSync(`db/${log}`).size + 700);
const rejection = await db.put("too-large", "y".repeat(5_000), { sync: true }).then(() => undefined, ({ code }) => code);
console.log("rejected by the full disk:", rejection);

limitFiles("unlimited");
let acknowledged = 0;
for (let i = 0; i < COUNT; i++) await db.put(`later-${i}`, "z", { sync: true }).then(() => acknowledged++);
const readable = await count(db);
console.log(`acknowledged afterwards: ${acknowledged} of ${COUNT}, readable while open: ${readable}`);

await db.close();
db = new ClassicLevel("db");
await db.open();
const kept = await count(db);
console.log(`after closing and opening again: ${kept} of ${COUNT}`);
await db.close();
process.exit(rejection === "LEVEL_IO_ERROR" && acknowledged === COUNT && readable === COUNT && kept === 0 ? 0 : 1);
JS
node check.mjs
