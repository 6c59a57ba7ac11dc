import { type Command, Option } from "commander";
import { del } from "../commands/del.ts";
import { get } from "../commands/get.ts";
import { put } from "../commands/put.ts";
import { txn } from "../commands/txn.ts";
import { watch } from "../commands/watch.ts";
import type { DuOptions } from "../kv/du.ts";
import type { ExportOptions } from "../kv/export-keys.ts";
import type { ImportFileOptions } from "../kv/import-file.ts";
import { type Context, confirmPrefixOption, examples, GLOBAL_OPTIONS_HELP } from "./context.ts";

/** Adds the commands that read and write keys. */
export function addKeyCommands(context: Context): void {
  addGet(context);
  addPut(context);
  addDel(context);
  addTxn(context);
  addWatch(context);
  addKv(context);
}

function addGet({ program, action }: Context): void {
  program
    .command("get <key>")
    .description("print the value of a key, or the keys and values of a range")
    .option("--prefix", "all keys that start with KEY")
    .option("--range <end>", "keys from KEY up to END, exclusive")
    .option("--from-key", "KEY and all keys after it")
    .option("--limit <n>", "maximum number of keys; 0: unlimited")
    .option("--rev <n>", "read at this revision")
    .addOption(
      new Option(
        "--raw",
        "print only the value, without a newline; exact bytes in a pipe",
      ).conflicts(["prefix", "range", "fromKey", "keysOnly", "countOnly"]),
    )
    .option("--keys-only", "omit the values")
    .option("--count-only", "print only the key count")
    .option("--serializable", "read possibly stale data from one node; works without a leader")
    .examples(
      [
        "holdfast get greeting",
        "prints only the value and a newline; exit status 2 if the key does not exist",
      ],
      ["holdfast get user/ --prefix --limit 10", "a table on a terminal, KEY<tab>VALUE in a pipe"],
      ["holdfast get logo --raw > logo.png", "saves a value to a file"],
      ["holdfast get greeting -o json", "with the revisions, and etcd's field names"],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(get));
}

function addPut({ program, action }: Context): void {
  program
    .command("put <key> [value]")
    .description("write a key; without VALUE, or with -, read it from standard input")
    .option("--prev-kv", "print the previous value")
    .option("--lease <id>", "attach the key to this lease")
    .addOption(new Option("--ttl <seconds>", "expire the key after this TTL").conflicts("lease"))
    .addOption(
      new Option("--if-absent", "only if the key does not exist").conflicts([
        "ifValue",
        "ifRevision",
      ]),
    )
    .option("--if-value <value>", "only if the key has this value")
    .option("--if-revision <n>", "only if the key was last modified at this revision; 0: absent")
    .examples(
      ["holdfast put greeting hello", "prints OK once the write is durable on a quorum"],
      ["holdfast put session abc --ttl 60", "the key expires after a minute"],
      ["holdfast put logo < logo.png", "reads the value from a file, byte for byte"],
      ["holdfast put color blue --if-value red", "compare-and-set; exit status 3 on a conflict"],
      ["holdfast put offset -- -5", "a value that starts with a dash"],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(put));
}

function addDel({ program, action }: Context): void {
  program
    .command("del <key>")
    .description("delete a key, or a range except its locks; succeeds if nothing matches")
    .option("--prefix", "all keys that start with KEY")
    .option("--range <end>", "keys from KEY up to END, exclusive")
    .option("--from-key", "KEY and all keys after it")
    .option("--prev-kv", "print the deleted keys and values")
    .option("--no-atomic", "delete any number of keys in batches; readers may see a partial result")
    .option("--yes", "confirm a deletion that starts at the first key")
    .examples(
      ["holdfast del greeting", "one key"],
      ["holdfast del user/ --prefix --prev-kv", "all keys with this prefix; prints each"],
      [
        "holdfast del log/ --prefix --no-atomic",
        "for ranges that exceed the per-revision deletion limit",
      ],
      ['holdfast del "" --prefix --yes', "everything"],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(del));
}

function addTxn({ program, action }: Context): void {
  program
    .command("txn")
    .description("run a transaction, read from standard input")
    .addHelpText(
      "after",
      `
Three sections with an empty line after each: comparisons; requests if all are true; requests if not.
  comparisons   value("k") = "text"   version("k") = "0"   mod("k") > "5"   create("k") < "9"   with = != < >
  requests      get KEY [END]   put KEY VALUE   del KEY [END]   with --prefix or --from-key
${examples([
  "printf 'version(lock) = 0\\n\\nput lock me\\n\\nget lock\\n' | holdfast txn",
  "prints SUCCESS or FAILURE first; exit status 0 for both",
])}`,
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(txn));
}

function addWatch({ program, action }: Context): void {
  program
    .command("watch <key>")
    .description("watch a key or a range; reconnects if a node fails")
    .option("--prefix", "all keys that start with KEY")
    .option("--range <end>", "keys from KEY up to END, exclusive")
    .option("--from-key", "KEY and all keys after it")
    .option("--rev <n>", "start at this revision (default: the next one)")
    .option("--prev-kv", "also print previous values")
    .option("--count <n>", "exit after this many changes")
    .examples(
      [
        "holdfast watch user/ --prefix",
        "prints a line REVISION<tab>PUT<tab>KEY<tab>VALUE for each change",
      ],
      [
        "holdfast watch greeting --rev 1",
        "replays changes from that revision; fails if it was compacted",
      ],
      [
        "holdfast watch job --count 1 -o json",
        "waits for one change and prints it with etcd's field names",
      ],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(watch));
}

function addKv({ program, action }: Context): void {
  const kv = program.command("kv").description("show sizes by prefix; export or import keys");
  addDu(kv, action);
  kv.command("export <file>")
    .description("export the keys at one revision as JSON Lines; - is standard output")
    .option("--prefix <prefix>", "only keys that start with PREFIX")
    .addOption(confirmPrefixOption())
    .option("--rev <n>", "an earlier revision that is not compacted yet (default: the latest)")
    .option("--skip-leased", "omit keys with a lease or TTL (default: export when they expire)")
    .examples(
      [
        "holdfast kv export config.jsonl --prefix config/",
        'one line per key: {"key":"config/a","value":"1"}',
      ],
      [
        "holdfast kv export - | gzip > keys.jsonl.gz",
        "all keys, but no history, jobs, users or roles",
      ],
      [
        "holdfast kv export cart.jsonl --prefix cart/ --rev 41",
        "to undo a deletion at revision 42, then run holdfast kv import cart.jsonl --if-absent",
      ],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(
      action(async (terminal, file: string, options: ExportOptions) =>
        (await import("../kv/export-keys.ts")).exportKeys(terminal, file, options),
      ),
    );
  kv.command("import <file>")
    .description("validate a file from kv export, then put its keys; - is standard input")
    .option("--if-absent", "keep existing keys (default: overwrite them)")
    .option("--prefix <prefix>", "only keys that start with PREFIX")
    .option("--into <text>", "replace PREFIX in the written keys, or put TEXT before them")
    .addOption(confirmPrefixOption())
    .option("--skip-leased", "omit leased keys whose TTL the file lacks (default: reject the file)")
    .option("--dry-run", "only validate the file")
    .examples(
      [
        "holdfast kv import config.jsonl",
        "overwrites the listed keys and deletes none; skips expired keys",
      ],
      [
        "consul kv export | holdfast kv import - --into consul/",
        "also reads etcdctl get -w json and holdfast get -o json",
      ],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(
      action(async (terminal, file: string, options: ImportFileOptions) =>
        (await import("../kv/import-file.ts")).importFile(terminal, file, options),
      ),
    );
}

function addDu(kv: Command, action: Context["action"]): void {
  kv.command("du [prefix]")
    .description("show the keys, live bytes and history bytes by prefix, largest first")
    .option("--depth <n>", "levels below PREFIX; slashes separate levels (default: 1)")
    .option("--limit <n>", "maximum number of rows, up to 1000 (default: 20)")
    .addHelpText(
      "after",
      `
Sizes are those of keys and values before compression. History is what a compaction would remove.
Only keys that you may read count. The default timeout is 10 minutes.
Beyond about 64 MiB of values below 4 KiB, sizes are estimated from a sample, and a notice says so.
${examples(
  ["holdfast kv du", "which prefix fills the store"],
  [
    "holdfast kv du /registry/ --depth 2",
    "two levels; each row includes the rows below its prefix",
  ],
  ["holdfast kv du orders/ -o json", "sizes in bytes, for scripts"],
)}`,
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(
      action(async (terminal, prefix: string | undefined, options: DuOptions) =>
        (await import("../kv/du.ts")).du(terminal, prefix ?? "", options),
      ),
    );
}
