#!/usr/bin/env node
// `holdfast etcdutl` under a name of its own, for scripts that take the path of etcdutl.
process.argv.splice(2, 0, "etcdutl");
await import("./holdfast.mjs");
