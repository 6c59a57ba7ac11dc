// save-code-cache.mjs MAIN ARGUMENTS
// Runs the command, and saves V8's code cache for each file of the bundle. A client saves it when it exits, and a node when
// it gets the message "save".
import { renameSync, writeFileSync } from "node:fs";
import { setFlagsFromString } from "node:v8";
import { cachePathOf, loadBundle } from "../packages/cli/bin/load-bundle.mjs";

const [main] = process.argv.splice(2, 1);
const scripts = new Map();

function save() {
  // A running node has changed these flags. Reset them to their defaults: V8 refuses a cache that was made with other flags.
  setFlagsFromString("--heap-growing-percent=0");
  if (process.versions.v8.startsWith("11.")) setFlagsFromString("--interrupt-budget=67584");
  for (const [file, script] of scripts) {
    const partial = `${cachePathOf(file)}.${process.pid}`;
    writeFileSync(partial, script.createCachedData());
    renameSync(partial, cachePathOf(file));
  }
}

if (process.send === undefined) process.once("exit", save);
process.on("message", ({ kind }) => {
  if (kind !== "save") return;
  save();
  process.send({ kind: "saved" });
});
loadBundle(main, (file, script) => scripts.set(file, script));
