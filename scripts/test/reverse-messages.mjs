// Reverses the letters of each word in our own messages, to reveal code and tests that depend on
// their wording. It rewrites the working tree, so run it in a checkout that you can discard.
//
// Text that code compares a string with stays as it is. A match on another program's text therefore
// still succeeds, and a match on our own text fails.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseAst } from "rolldown/parseAst";
import { packageDirectories, root, sourceFiles } from "../source-files.mjs";

/** A word between spaces. Options, paths, quoted names and words in capitals are data. */
const WORD = /(?<=(?:^|\s|\\n)\(?)[A-Za-z][a-z]+(?=[.,:;!?)]*(?:\s|\\n|$))/g;
/** Stands for each character of `${…}` in a template. */
const GAP = "\0";

/** Files whose strings are code, identifiers, or the commands or messages of another program. */
const PROGRAM_FILES =
  /\/sim\/src\/mutants\/|\/commands\/completion\.ts$|\/(s3-server|etcd-texts|simplifications)\.ts$/;
/** Constants that hold source code. */
const PROGRAM_CONSTANTS = /^(CODE|SCRIPT|STYLE)$/;

/** Text that other software defines, and that we reproduce. */
const FOREIGN_TEXTS = [
  // etcd
  /^(etcdserver|mvcc|auth|election|mutex|rpc error|grpc|not capable): /,
  /^(etcd(utl)? [Vv]ersion: |\[[-+]\]|404 page not found|"leader" field must)/,
  /^there is no connection available$/,
  /^RangeStream does not support /,
  // grpc-js
  /^(The server does not implement the method |Received message (larger|that decompresses) )/,
  /^(Deadline exceeded|Name resolution failed|Error deserializing request|\0+ vs\. )/,
  // The mark by which released SDKs recognize a node that has too many watches
  /^; ask another$/,
  // HTTP, C and YAML
  /^(HTTP\/1\.1 |gzip, deflate$|public, max-age|accept, content-type|int \w+\(| +- \{ )/,
];
/** These functions of `@holdfast/protocol` put `etcdserver: ` before one of etcd's messages. */
const ETCD_STATUSES = /^(invalid|precondition|outOfRange|unavailable)$/;

const COMPARING_METHODS = /^(includes|startsWith|endsWith|indexOf|split|replace|replaceAll)$/;

const files = packageDirectories()
  .flatMap((directory) => sourceFiles(`${directory}/src`))
  .filter((path) => !/\.test\.ts$/.test(path) && !PROGRAM_FILES.test(path))
  .map((path) => {
    const source = readFileSync(join(root, path), "utf8");
    const program = parseAst(source, { lang: path.endsWith(".tsx") ? "tsx" : "ts" }, path);
    return { path, source, texts: [...textsIn(program, source)] };
  });

/** The values of enumerations, such as the kinds of crashes and the simulator's marks. */
const names = new Set();
const commands = new Set();
for (const { path, texts } of files) {
  for (const { text, parents } of texts) {
    if (parents[0].type === "TSLiteralType" || path.endsWith("/sim/src/marks.ts")) names.add(text);
    if (calleeOf(parents[0]) === "command") commands.add(text.split(" ")[0]);
  }
}
const COMMAND = `(?:${[...commands].filter((name) => /^[a-z-]+$/.test(name)).join("|")})\\b`;
/** Within a message: products, commands, units, and the label before an error's code. */
const NAME = `holdfast(?: ${COMMAND})*|(?:etcd|etcdctl|ms|min)\\b|error(?= [A-Z\\0]+:)`;
const NAME_OR_WORD = new RegExp(`\\b(${NAME})|${WORD.source}`, "g");
/** A command, alone or with its arguments in commander's syntax. */
const COMMAND_SYNTAX = new RegExp(
  `^${COMMAND}( ${COMMAND})*( [A-Z]+)*$|^[a-z-]+( [<[][\\w.-]+[>\\]])+$`,
);

let count = 0;
for (const file of files) {
  let { source } = file;
  for (const { start, text } of file.texts.filter((found) => isMessage(found, file))) {
    for (const { 0: word, 1: name, index } of text.matchAll(NAME_OR_WORD)) {
      if (name !== undefined) continue;
      const at = start + index;
      source = source.slice(0, at) + [...word].reverse().join("") + source.slice(at + word.length);
    }
    count++;
  }
  if (source !== file.source) writeFileSync(join(root, file.path), source);
}
console.log(`reversed ${count} messages`);

/** Yields the source text of each string, template and JSX text, with the nearest parent first. */
function* textsIn(node, source, parents = []) {
  const { type, start, end } = node;
  if (type === "JSXText") yield { node, parents, start, text: source.slice(start, end) };
  if (type === "TemplateLiteral" || (type === "Literal" && typeof node.value === "string")) {
    yield { node, parents, start: start + 1, text: contentOf(node, source) };
  }
  for (const child of Object.values(node).flat()) {
    if (typeof child?.type === "string") yield* textsIn(child, source, [node, ...parents]);
  }
}

/** The text between the quotes, with gaps for the expressions of a template. */
function contentOf({ start, end, expressions = [] }, source) {
  let text = "";
  let at = start + 1;
  for (const expression of expressions) {
    const from = source.lastIndexOf("${", expression.start - 2);
    const to = source.indexOf("}", expression.end) + 1;
    text += source.slice(at, from) + GAP.repeat(to - from);
    at = to;
  }
  return text + source.slice(at, end - 1);
}

function isMessage(found, file) {
  const { text, parents } = found;
  // A list of capitalized words holds names, such as those of gRPC methods.
  const isProse = text.includes(" ") && text.match(WORD)?.some((word) => /^[a-z]/.test(word));
  if (!isProse || names.has(text)) return false;
  // The console's labels identify its elements, as its CSS classes do. Only sentences remain.
  if (/\/console\/src\/(.*\.tsx|pages\.ts)$/.test(file.path)) return /[.:]\s*$/.test(text);
  if (file.path.includes("/cli/src/") && isCommandLine(found)) return false;
  if (parents.some(({ id }) => PROGRAM_CONSTANTS.test(id?.name))) return false;
  return !isData(found) && !isForeign(found, file);
}

function isCommandLine({ node, text, parents: [parent, call] }) {
  const isExample = calleeOf(call ?? {}) === "examples" && parent.elements?.[0] === node;
  // The keys of the overview in --help list commands.
  if (isExample || parent.key === node) return true;
  return COMMAND_SYNTAX.test(text) || /^(etcdctl -|kill -|npx -|\0+ (put|get) greeting)/.test(text);
}

function isData({ node, parents }) {
  const [parent] = parents;
  // The name of a random stream determines its numbers.
  if (calleeOf(parent) === "stream") return true;
  // A list of names with spaces between them.
  if (parents.some(({ property }) => property?.name === "split")) return true;
  if (parent.type === "SwitchCase" || /^[=!]==$/.test(parent.operator)) return true;
  return COMPARING_METHODS.test(calleeOf(parent)) && parent.arguments[0] === node;
}

function isForeign({ text, parents: [parent] }, { path, source }) {
  if (FOREIGN_TEXTS.some((pattern) => pattern.test(text))) return true;
  // The names of etcd's flags, by type.
  if (path.endsWith("/etcd/flag-table.ts") && parent.type === "Property") return true;
  const callee = calleeOf(parent);
  if (!ETCD_STATUSES.test(callee)) return false;
  const imported = new RegExp(`\\b${callee}\\b[^{}]*\\} from "@holdfast/protocol"`);
  return path.endsWith("/etcd/status-codec.ts") || imported.test(source);
}

/** The name of the function or method, if `node` is a call. */
function calleeOf({ callee }) {
  return callee?.property?.name ?? callee?.name ?? "";
}
