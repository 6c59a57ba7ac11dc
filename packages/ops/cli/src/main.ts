import { hidePasswords } from "./hide-passwords.ts";
import { run } from "./run.ts";
import { processTerminal } from "./terminal.ts";

/** How long a library may keep the process alive after the command has finished, in ms. */
const EXIT_MS = 500;

const args = process.argv.slice(2);
const shown = hidePasswords(args).join(" ");
// The title overwrites the command line, which all users of this machine can read.
if (shown !== args.join(" ")) process.title = `holdfast ${shown}`;

// Makes all new files readable by this user only, because they may contain keys and values. LevelDB
// has no option for that.
const umask = process.umask(0o077);
const caller = { env: { ...process.env }, umask };

// Ignores write errors: if the reader of a pipe exits, such as `head` or the supervisor, a node
// must still close its files.
for (const stream of [process.stdout, process.stderr]) stream.on("error", () => {});

// The bundle is CommonJS, which has no top-level `await`.
void run(args, { ...processTerminal(), caller }).then((exitCode) => {
  process.exitCode = exitCode;
  setTimeout(() => process.exit(), EXIT_MS).unref();
});
