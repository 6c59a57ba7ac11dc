#!/usr/bin/env node
// `holdfast etcd` under a name of its own, for programs that take the path of etcd.
process.argv.splice(2, 0, "etcd");
await import("./holdfast.mjs");
