#!/usr/bin/env node
// This file needs no build, so that package managers can link the command before the first build.
import { loadBundle } from "./load-bundle.mjs";

const { existsSync } = process.getBuiltinModule("node:fs");
const { fileURLToPath } = process.getBuiltinModule("node:url");

const main = fileURLToPath(new URL("../bundle/main.js", import.meta.url));
if (existsSync(main)) {
  loadBundle(main);
} else {
  process.stderr.write("holdfast is not built; run: npm run build\n");
  process.exitCode = 1;
}
