import { normalize, relative } from "node:path";
import { fileURLToPath } from "node:url";
import type { Plugin } from "vitest/config";

const MARK = "?mutant=";
const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/** Replaces one line of a source file. A test gives it as JSON in the path of an import. */
interface Mutation {
  /** Relative to the root of the repository. Without it, no line is replaced. */
  readonly file?: string;
  readonly line: string;
  readonly instead: string;
  /** In the files below this directory, each private `#field` becomes a public `_field`. */
  readonly exposes?: string;
}

/**
 * Loads a second copy of a package with one wrong line: `import("x.ts?mutant=<JSON>")`. The
 * packages of this repository that it imports are loaded again too. This way a test can prove that
 * it finds the bug, without a switch in the product.
 */
export function mutantPlugin(): Plugin {
  return {
    name: "holdfast-mutants",
    enforce: "pre",
    async resolveId(source, importer) {
      const mark = importer?.indexOf(MARK) ?? -1;
      if (importer === undefined || mark < 0 || !/^(\.|@holdfast\/)/.test(source)) return undefined;
      const resolved = await this.resolve(source, importer.slice(0, mark), { skipSelf: true });
      return resolved === null ? undefined : resolved.id + importer.slice(mark);
    },
    transform(code, id) {
      const mark = id.indexOf(MARK);
      if (mark < 0) return undefined;
      const json = decodeURIComponent(id.slice(mark + MARK.length));
      const mutation: Mutation = JSON.parse(json);
      const { file, exposes } = mutation;
      const path = relative(ROOT, id.slice(0, mark));
      let changed = code;
      if (file !== undefined && path === normalize(file)) changed = replaceLine(changed, mutation);
      if (exposes !== undefined && path.startsWith(normalize(exposes))) {
        changed = changed.replaceAll(/(?<=[\s.])#(?=[a-z])/g, "_");
      }
      return changed === code ? undefined : { code: changed, map: null };
    },
  };
}

function replaceLine(code: string, { file, line, instead }: Mutation): string {
  const [before, after, ...more] = code.split(line);
  if (before === undefined || after === undefined || more.length > 0) {
    throw new Error(`${file} does not have exactly one "${line}"`);
  }
  return before + instead + after;
}
