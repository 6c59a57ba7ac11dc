// A node that imports this module opens its applied state late, as with a large state or a busy
// disk. Its peers are connected meanwhile.
import files from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { setTimeout as pause } from "node:timers/promises";

const DELAY_MS = 4000;
const { readdir } = files;
let isOpening = true;

files.readdir = async (path, options) => {
  const names = await readdir(path, options);
  if (isOpening && /state\.\d+$/.test(path)) {
    isOpening = false;
    // A new state has no files to verify.
    if (names.length > 0) await pause(DELAY_MS);
  }
  return names;
};
syncBuiltinESMExports();
