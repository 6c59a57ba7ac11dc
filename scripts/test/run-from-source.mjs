// node scripts/test/run-from-source.mjs FILE [ARGUMENTS]
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { createViteServer } from "vitest/node";
import { root } from "../source-files.mjs";

/** Returns a Vite server that loads the packages' sources instead of dist/, as the tests do. */
export function sourceServer() {
  const conditions = ["@holdfast/source"];
  return createViteServer({
    root,
    configFile: false,
    logLevel: "error",
    server: { middlewareMode: true, watch: null, ws: false },
    optimizeDeps: { noDiscovery: true, include: [] },
    resolve: { conditions },
    ssr: { resolve: { conditions } },
  });
}

/** Runs the `main` of a file, and ends the process with the status that it returns. */
async function runFromSource(path, ...args) {
  const vite = await sourceServer();
  try {
    const { main } = await vite.ssrLoadModule(join(root, path));
    process.exitCode = await main(args);
  } finally {
    await vite.close();
  }
  process.exit();
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  await runFromSource(...process.argv.slice(2));
}
