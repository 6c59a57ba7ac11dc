#!/usr/bin/env bash
# sonic-boom 4.2.1, which pino uses for log files, closes a file descriptor twice.
#
# If `reopen` fails, the next successful one closes the old descriptor once more. By then the number may belong to another file of
# the process, such as a database.
#
# Seen with Node.js 26.15:
#   closed after a failed and a successful reopen: 22 22
source "$(dirname "$0")/setup.bash"
install_packages sonic-boom
cat >reopen.mjs <<'JS'
import fs from "node:fs";
import { once } from "node:events";
import SonicBoom from "sonic-boom";

const closed = [];
const { close } = fs;
fs.close = (descriptor, done) => {
  closed.push(descriptor);
  close(descriptor, done);
};
fs.mkdirSync("logs");
const log = new SonicBoom({ dest: "logs/a.log", sync: false });
await once(log, "ready");
fs.renameSync("logs", "moved");
log.reopen();
await once(log, "error").catch(() => undefined);
fs.renameSync("moved", "logs");
log.on("error", () => undefined);
log.reopen();
await once(log, "ready");
console.log(`closed after a failed and a successful reopen: ${closed.join(" ")}`);
process.exit(closed.length === 2 && closed[0] === closed[1] ? 0 : 1);
JS
node reopen.mjs
