import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { rolldown } from "rolldown";
import { dts } from "rolldown-plugin-dts";
import { root } from "../source-files.mjs";

/**
 * TypeScript refuses to mix two declarations of a class that has private or protected members, and
 * both packages declare the classes of the SDK.
 */
const HIDDEN_MEMBER = /^\s*(#private|protected .*);\n/gm;
/** The generator keeps this keyword, which means nothing to a caller. */
const OVERRIDE = /(?<=^\s+)override /gm;

/**
 * Bundles the declarations of source files. Returns the `fileName` and the `code` of each resulting
 * file.
 */
export async function bundleTypes(input) {
  const build = await rolldown({
    cwd: root,
    input,
    platform: "node",
    // No public type refers to these libraries, so their imports are dropped.
    external: [/^node:/, /^@grpc\//, /^protobufjs/, "zod"],
    treeshake: { moduleSideEffects: false },
    plugins: [dts({ generator: "oxc", dtsOnly: true, tsconfig: false })],
    checks: { pluginTimings: false },
  });
  const { output } = await build.generate({ format: "es" });
  await build.close();
  return output.map(({ fileName, code }) => ({
    fileName,
    code: code.replace(HIDDEN_MEMBER, "").replace(OVERRIDE, ""),
  }));
}

/** Writes the bundled declarations of entry points of `packages/<source>` into `directory`. */
export async function writeTypes(source, entries, directory) {
  const files = await bundleTypes(entries.map((name) => `packages/${source}/src/${name}.ts`));
  for (const { fileName, code } of files) writeFileSync(join(directory, fileName), code);
}
