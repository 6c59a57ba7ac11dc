// Checks that code and documents use one name for each concept, as the glossary requires.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { repositoryFiles, root } from "../source-files.mjs";

const EVERYWHERE = /./;

/** Each rule: the spelling to avoid, its replacement, and the files to which it applies. */
const RULES = [
  [/[uU]nder[ _-]?[wW]ay|UNDER_?WAY|[iI]nflight|INFLIGHT/g, "in flight, inFlight", EVERYWHERE],
  [/refus(?:e|al|ing)/gi, "reject", EVERYWHERE],
  [/damag(?:e|ing)/gi, "corrupt", EVERYWHERE],
  [/(?<=\b(?:interface|type) \w*)Ports\b/g, "Deps", /\.tsx?$/],
  [/\b(?:ports|parts)(?=: \w+Deps\b)/g, "deps", /\.tsx?$/],
  [/\b[aA]sker|Asker/g, "caller, requester", EVERYWHERE],
  [/\b(?:place|line)s?\b|(?<=[a-z])(?:Place|Line)s?(?![a-z])/g, "slot, queue", /\/admission\//],
];

/** Each exception: the text that may contain such a spelling, and the files that may contain it. */
const EXCEPTIONS = [
  // A program refuses to act, and a TCP connection is refused. "Reject" says neither.
  [/refus(?:e|es|ed|ing)[\s*/#]+to\b/gi, EVERYWHERE],
  [/connection (?:is )?refused|refuse[sd] (?:a |the\s+)?connection/g, EVERYWHERE],
  [/["`<]refused["`>]|isRefused/g, /^packages\/(client|ops|transport)\/|\/api\.md$/],
  // Names from Node.js, HTTP/2 and etcd.
  [/ECONNREFUSED|REFUSED_STREAM|_inflights_total/g, EVERYWHERE],
  // Released codes, alerts and response fields, which users' programs read.
  [/(?:WATCH|SOURCE|RECIPE)_REFUSED|writes-?refused|puts_?refused/gi, EVERYWHERE],
  [/(?:LOG_|STATE_|SNAPSHOT_|_\()DAMAGED|DAMAGED_STATE|backup-damaged/g, EVERYWHERE],
  // The released names of a directory, a file suffix and a node state.
  [/["`|]damaged["`|]|[./]damaged\b|\bdamaged\//g, EVERYWHERE],
  // Released fields of log lines, and of a request between members.
  [/\brefused:/g, /\/client-port\.ts$/],
  [
    /\bdamage\b/g,
    /\/(wal-errors|recover-log|corrupt-segment|recovery-requests|survivors|hosted-keyspace)\./,
  ],
  // Fault names. Users' scenario files contain them, and the simulator derives random streams from
  // them.
  [/\bdamage\b|damaged-files|keyspaceDamage/g, /\/(chaos|sim)\/|\/resilience\.md$/],
  // These are network ports.
  [/TlsPorts/g, EVERYWHERE],
];

/** Pinned formats, the license, and the pages that must name the spellings to avoid. */
const SKIPPED = /golden|^LICENSE$|^CHANGELOG\.md$|\/glossary\.md$|\/check-terms\.mjs$|\.png$/;

const problems = repositoryFiles()
  .filter((path) => !SKIPPED.test(path))
  .flatMap((path) => problemsOf(path, readFileSync(join(root, path), "utf8")));
if (problems.length > 0) {
  console.error(
    `check-terms: ${problems.length} terms differ from docs/reference/glossary.md\n  ${problems.join("\n  ")}`,
  );
  process.exit(1);
}

function problemsOf(path, text) {
  return RULES.filter(([, , files]) => files.test(path)).flatMap(([avoided, preferred]) =>
    [...text.matchAll(avoided)]
      .filter(({ index }) => !isException(path, text, index))
      .map(({ 0: found, index }) => {
        const line = text.slice(0, index).split("\n").length;
        return `${path}:${line}: replace "${found}" with: ${preferred}`;
      }),
  );
}

function isException(path, text, at) {
  return EXCEPTIONS.filter(([, files]) => files.test(path)).some(([allowed]) =>
    [...text.matchAll(allowed)].some(
      ({ 0: found, index }) => index <= at && at < index + found.length,
    ),
  );
}
