import type { Command } from "commander";

/** All commands without a parent. A new command belongs under one of these nouns. */
const SECTIONS = {
  "Start here": {
    up: "run a cluster of three nodes on this machine",
    "put KEY VALUE": "write a key",
    "get KEY": "read a key or a range",
    status: "show cluster health",
    doctor: "diagnose problems and suggest fixes",
  },
  Data: {
    "del KEY": "delete a key or a range",
    "watch KEY": "stream changes to a key or a range",
    txn: "run a transaction",
    kv: "show sizes by prefix; export or import keys",
    lease: "grant, renew or revoke leases",
    queue: "list job queues; add, retry or delete jobs",
    "lock, elect NAME": "hold a lock while a command runs; lead an election",
    keyspace: "manage separate stores on the same nodes",
  },
  Operation: {
    serve: "run one node from a cluster file",
    cluster: "events, load, alarms, restarts, recovery, import",
    member: "list, add, drain or remove nodes",
    snapshot: "save all data to a file, or verify a file",
    backup: "check a backup; restore keys, a keyspace or a cluster",
    "auth, user, role": "enable authentication; manage users and permissions",
    resilience: "test 24 fault-tolerance practices under faults",
    chaos: "run one fault scenario",
    "completion SHELL": "print a shell completion script",
  },
};

const TERM_WIDTH = 22;

/** Returns the text of `holdfast --help`. It fits one screen of 45 lines and 80 columns. */
export function overview(program: Command): string {
  const options = Object.fromEntries(program.options.map((one) => [one.flags, one.description]));
  const sections = Object.entries({ ...SECTIONS, Options: options }).flatMap(([title, rows]) => [
    "",
    `${title}:`,
    ...Object.entries(rows).map(([term, text]) => `  ${term.padEnd(TERM_WIDTH)} ${text}`),
  ]);
  return [
    `Usage: holdfast ${program.usage()}`,
    program.description(),
    ...sections,
    "",
    "holdfast COMMAND --help has details and examples. Exit status: 1 usage error,",
    "2 not found, 3 conflict, 4 cluster unavailable, 5 doctor found an error.\n",
  ].join("\n");
}
