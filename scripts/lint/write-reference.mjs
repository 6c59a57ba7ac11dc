// write-reference.mjs [--check]
// Writes the API reference from the bundled declarations and their docstrings. TypeDoc would need
// the compiler's JavaScript API, which TypeScript 7 lacks.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseSync } from "rolldown/utils";
import { bundleTypes } from "../build/bundle-types.mjs";
import { root } from "../source-files.mjs";

const PAGE = "docs/reference/api.md";
const ENTRIES = {
  holdfast: "packages/holdfast/src/index.ts",
  "holdfast/testing": "packages/holdfast/src/testing.ts",
  "holdfast/keyv": "packages/holdfast/src/keyv.ts",
  "holdfast/unstorage": "packages/holdfast/src/unstorage.ts",
};
const KINDS = ["TSDeclareFunction", "ClassDeclaration", "VariableDeclaration"];
const HEAD = `# API reference

<!-- \`npm run docs:api\` writes this page from the docstrings. -->
<!-- rumdl-disable MD013 -->

The TypeScript API reference. \`@holdfast/client\` has these exports too, except \`open\` and \`testing\`.`;

/** Returns the Markdown of an entry point: its exports, and the classes that they extend. */
async function describeEntry([entry, path]) {
  const [{ code }] = await bundleTypes(path);
  const { program, comments } = parseSync("entry.d.ts", code);
  const source = { code, comments };
  const exported = program.body
    .filter(({ type }) => type === "ExportNamedDeclaration")
    .flatMap(({ declaration, specifiers }) =>
      declaration ? [nameOf(declaration)] : specifiers.map(({ local }) => local.name),
    );
  // A docstring stands before the keyword `export`.
  const body = program.body.map((node) => ({ ...(node.declaration ?? node), start: node.start }));
  const isExported = (node) => exported.includes(nameOf(node));
  const bases = body.filter(isExported).flatMap(({ superClass }) => superClass?.name ?? []);
  const rank = ({ type }) => (KINDS.includes(type) ? KINDS.indexOf(type) : KINDS.length);
  const nodes = body
    .filter((node) => isExported(node) || bases.includes(nameOf(node)))
    .sort((a, b) => rank(a) - rank(b) || nameOf(a).localeCompare(nameOf(b), "en"));
  const index = nodes.map(nameOf).map((name) => `[${name}](#${name.toLowerCase()})`);
  return [
    `## Exports of ${entry}`,
    index.join(",\n"),
    ...nodes.flatMap((node) => describe(node, source)),
  ];
}

function nameOf(node) {
  return (node.declarations?.[0] ?? node).id?.name;
}

/**
 * Returns the paragraphs about a declaration: a table of its fields, and a section for each method.
 */
function describe(node, source) {
  const name = nameOf(node);
  const textOf = ({ start, end }) =>
    source.code
      .slice(start, end)
      .replace(/^export |\bdeclare |^readonly |^get |\$\d\b|;$/g, "")
      .trim();
  const signature = (part) => `\`\`\`ts\n${textOf(part)}\n\`\`\``;
  const members = (node.body?.body ?? []).filter(
    (member) => member.kind !== "constructor" && !docOf(member, source).includes("@internal"),
  );
  const cell = (text) => text.replace(/\s+/g, " ").replaceAll("|", "\\|");
  // A class binds a method to its instance by storing it in a field.
  const isMethod = ({ kind, type, typeAnnotation }) =>
    kind === "method" ||
    (type === "PropertyDefinition" && typeAnnotation?.typeAnnotation.type === "TSFunctionType");
  const rows = members
    .filter((member) => !isMethod(member))
    .map(
      (field) =>
        `| \`${cell(textOf(field).replace("():", ":"))}\` | ${cell(docOf(field, source))} |`,
    );
  const methods = members.filter((member) => isMethod(member) && !member.computed);
  return [
    `### ${name}`,
    signature({ start: node.start, end: node.body?.start ?? node.end }),
    docOf(node, source),
    rows.length > 0 && ["| field | meaning |", "| --- | --- |", ...rows].join("\n"),
    ...methods.flatMap((method) => [
      `#### ${name}.${method.key.name}`,
      signature(method),
      docOf(method, source),
    ]),
  ].filter(Boolean);
}

/** Returns the docstring before a node as Markdown. */
function docOf(node, { code, comments }) {
  const comment = comments.findLast(({ end }) => end <= node.start);
  if (comment?.type !== "Block" || code.slice(comment.end, node.start).trim() !== "") return "";
  return comment.value
    .replace(/^[ \t]*\* ?/gm, "")
    .replace(/\{@link ([^}]+)\}/g, "`$1`")
    .replace(
      /@(default|throws|returns)\b/g,
      (_, tag) => `**${tag[0].toUpperCase()}${tag.slice(1)}:**`,
    )
    .trim();
}

const sections = await Promise.all(Object.entries(ENTRIES).map(describeEntry));
const page = `${[HEAD, ...sections.flat()].join("\n\n")}\n`;
if (!process.argv.includes("--check")) {
  writeFileSync(join(root, PAGE), page);
} else if (readFileSync(join(root, PAGE), "utf8") !== page) {
  console.error(`${PAGE} differs from the docstrings; run: npm run docs:api`);
  process.exit(1);
}
