// `npm start` ends with `exec`, because otherwise `sh` would keep the signals that npm forwards
// from the cluster. cmd.exe has no such command, and needs none: Ctrl-C reaches the whole console.
import { writeFileSync } from "node:fs";

if (process.platform === "win32")
  writeFileSync(new URL("../../node_modules/.bin/exec.cmd", import.meta.url), "@%*\r\n");
