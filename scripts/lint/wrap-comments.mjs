// wrap-comments.mjs [--check]
// Wraps the paragraphs of comments that exceed Biome's line width, because Biome leaves comments as
// they are. With --check, the script only reports the wide lines.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseSync } from "rolldown/utils";
import { root, sourceFiles } from "../source-files.mjs";

const WIDTH = JSON.parse(readFileSync(join(root, ".biome.json"), "utf8")).formatter.lineWidth;

/** Splits a line of a comment into its margin and its text. */
const LINE = /^(\s*(?:\/\/|\*)) (.*)$/;
const ONE_LINE_BLOCK = /^(\s*)(\/\*\*?) (.*) \*\/$/;
/** A directive works only on one line. */
const DIRECTIVE = /\bbiome-ignore|@ts-/;
const BULLET = /^\s*(?:[-*+]|\d+\.) /;
/** Tables, headings and aligned columns. */
const LAYOUT = /^\s*(\||#+ )|\S {2,}\S/;
/** Inline code and links stay on one line. So do the references that check-references.mjs reads. */
const WORD = /(?:`[^`]*`|\{@[^}]*\}|[Dd]ecisions? \d+(?: and \d+)?|(?:\.md|\d,) (?=[FGI]\d)|\S)+/g;
/** At the start of a line, such a word would begin a list item, a tag, a heading or a table. */
const MARKER = /^(?:[-*+>]$|#+$|\d+\.$|[@|])/;

const isCheck = process.argv.includes("--check");
const problems = [];
for (const path of ["examples", "packages", "scripts", "test"].flatMap(sourceFiles)) {
  let source = readFileSync(join(root, path), "utf8");
  if (!source.split("\n").some(isWide)) continue;
  if (!isCheck) {
    const wrapped = wrapComments(linesOf(path, source));
    if (wrapped !== source) writeFileSync(join(root, path), wrapped);
    source = wrapped;
  }
  for (const [at, { line, hasComment }] of linesOf(path, source).entries()) {
    if (hasComment && isWide(line)) problems.push(`${path}:${at + 1}`);
  }
}
if (problems.length > 0) {
  const next = isCheck ? "run npm run format" : "shorten them by hand";
  console.error(`wrap-comments: ${problems.length} comment lines exceed ${WIDTH} columns; ${next}`);
  console.error(`  ${problems.join("\n  ")}`);
  process.exit(1);
}

function isWide(line) {
  return line.length > WIDTH && !DIRECTIVE.test(line) && !/^\W*https?:\S+$/.test(line);
}

/** Marks the lines of comments. Only a parser can tell them from the text of a template string. */
function linesOf(path, source) {
  const { comments } = parseSync(path, source);
  let next = 0;
  return source.split("\n").map((line) => {
    const [from, to] = [next + line.search(/\S|$/), next + line.length];
    next = to + 1;
    const comment = comments.find(({ start, end }) => start < to && end > from);
    const hasComment = comment !== undefined;
    return {
      line,
      hasComment,
      isComment: hasComment && comment.start <= from && comment.end >= to,
    };
  });
}

function wrapComments(lines) {
  return paragraphsOf(lines.flatMap(expandBlock))
    .flatMap((one) => (one.text !== undefined && one.lines.some(isWide) ? wrap(one) : one.lines))
    .join("\n");
}

function expandBlock({ line, isComment }) {
  const [, indent, opening, text] = (isComment && isWide(line) && ONE_LINE_BLOCK.exec(line)) || [];
  const lines = text ? [indent + opening, `${indent} * ${text}`, `${indent} */`] : [line];
  return lines.map((line) => ({ line, isComment }));
}

/** Groups the lines of prose. Each other line becomes a group without `text`. */
function paragraphsOf(lines) {
  const paragraphs = [];
  let isFenced = false;
  for (const { line, isComment } of lines) {
    const [, margin, text = ""] = (isComment && LINE.exec(line)) || [];
    const isFence = text.trimStart().startsWith("```");
    isFenced = isComment && isFenced !== isFence;
    const last = paragraphs.at(-1);
    if (isFenced || isFence || !isProse(text)) paragraphs.push({ lines: [line] });
    else if (last?.margin === margin && continues(last, text)) {
      last.lines.push(line);
      last.text += ` ${text}`;
    } else paragraphs.push({ lines: [line], margin, text });
  }
  return paragraphs;
}

function isProse(text) {
  return text !== "" && !LAYOUT.test(text) && !DIRECTIVE.test(text);
}

function continues(paragraph, text) {
  if (BULLET.test(text) || text.startsWith("@")) return false;
  if (BULLET.test(paragraph.text)) return text.startsWith(" ");
  // The author ended a short line on purpose, such as the usage of a program.
  return paragraph.lines.at(-1).length + wordsOf(text)[0].length > 0.8 * WIDTH;
}

function wrap({ margin, text }) {
  const [lead] = BULLET.exec(text) ?? /^\s*/.exec(text);
  const [first, ...words] = wordsOf(text.slice(lead.length));
  const lines = [`${margin} ${lead}${first}`];
  for (const word of words) {
    if (lines.at(-1).length + word.length < WIDTH) lines.push(`${lines.pop()} ${word}`);
    else lines.push(`${margin} ${" ".repeat(lead.length)}${word}`);
  }
  return lines;
}

function wordsOf(text) {
  const words = [];
  for (const word of text.match(WORD) ?? [""]) {
    words.push(MARKER.test(word) && words.length > 0 ? `${words.pop()} ${word}` : word);
  }
  return words;
}
