#!/usr/bin/env bash
# classic-level 3.0.0: a process loses the lock of its open database when it tries to open that database again.
#
# LevelDB rejects the second attempt, as documented, and closes the descriptor of the file LOCK that it has just opened. POSIX
# then releases all locks of the process on that file. From then on, another process can open the database beside the first.
#
# Seen on Node 26.15 on Linux:
#   another process: LEVEL_LOCKED
#   this process again: LEVEL_LOCKED
#   another process: opened
source "$(dirname "$0")/setup.bash"
install_packages classic-level
cat >check.mjs <<'JS'
import { execFileSync } from "node:child_process";
import { ClassicLevel } from "classic-level";

const open = (db) => db.open().then(() => "opened", (error) => error.cause.code);
const db = new ClassicLevel("db");
const first = await open(db);
if (process.argv[2] === "other") {
  process.stdout.write(first);
} else {
  const other = () => String(execFileSync(process.execPath, ["check.mjs", "other"]));
  const [before, again, after] = [other(), await open(new ClassicLevel("db")), other()];
  console.log(`another process: ${before}\nthis process again: ${again}\nanother process: ${after}`);
  process.exitCode = before === "LEVEL_LOCKED" && again === before && after === "opened" ? 0 : 1;
}
await db.close();
JS
node check.mjs
