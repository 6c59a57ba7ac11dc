// Writes the types of the package `holdfast` beside its bundled code.
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { root } from "../source-files.mjs";
import { writeTypes } from "./bundle-types.mjs";

const { exports } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
const entries = Object.values(exports).flatMap(({ types }) =>
  types === undefined ? [] : basename(types, ".d.ts"),
);

await writeTypes("holdfast", entries, join(root, "packages/holdfast/bundle"));
