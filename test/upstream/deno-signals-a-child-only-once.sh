#!/usr/bin/env bash
# Deno 2.8.3, node:child_process: `child.kill()` delivers only the first signal, even a harmless one.
#
# Later calls return false and send nothing, so a child that was paused or reloaded cannot be resumed or killed. When the child
# later exits by itself, the "exit" event reports that first signal as the cause, and no exit code. `process.kill(child.pid, …)`
# has neither problem.
#
# Seen, for a child that handles SIGUSR1, exits with 0 on SIGUSR2, and otherwise exits with 7:
#   Node 26.15: kill returned true,true; code 0, signal null
#   Deno 2.8.3: kill returned true,false; code null, signal SIGUSR1
#
# Needs Linux on x64.
source "$(dirname "$0")/setup.bash"
install_packages @deno/linux-x64-glibc@2.8.3
cat >check.mjs <<'JS'
import { spawn } from "node:child_process";
import { once } from "node:events";
const child = spawn("sh", ["-c", "trap 'echo USR1' USR1; trap 'echo USR2; exit 0' USR2; echo ready; for i in $(seq 20); do sleep 0.1; done; exit 7"], { stdio: ["ignore", "pipe", "inherit"] });
await once(child.stdout, "data");
const results = [child.kill("SIGUSR1")];
await once(child.stdout, "data");
results.push(child.kill("SIGUSR2"));
const [code, signal] = await once(child, "exit");
console.log(`kill returned ${results}; code ${code}, signal ${signal}`);
JS
on_node=$(node check.mjs)
on_deno=$(node_modules/@deno/linux-x64-glibc/deno run --allow-all check.mjs)
printf 'Node: %s\nDeno: %s\n' "$on_node" "$on_deno"
[ "$on_node" = "kill returned true,true; code 0, signal null" ]
[ "$on_deno" = "kill returned true,false; code null, signal SIGUSR1" ]
