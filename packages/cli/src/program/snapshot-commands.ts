import { type Command, Option } from "commander";
import { importFrom } from "../commands/import.ts";
import { restore } from "../commands/restore.ts";
import { snapshotExport, snapshotSave, snapshotStatus } from "../commands/snapshot.ts";
import { type Context, examples, GLOBAL_OPTIONS_HELP } from "./context.ts";
import { addSettings } from "./keyspace-commands.ts";

const OUTPUT_ONLY = "\nThe option -o is also accepted; see holdfast --help.\n";

export function addSnapshotCommands(context: Context): void {
  const { program } = context;
  program.commandsGroup("Cluster:");
  const snapshot = program
    .command("snapshot")
    .description("save all data to a file, check a file, or create a cluster from one")
    .usage("save|status|restore|export [ARGUMENTS] [OPTIONS]");
  addSave(snapshot, context);
  addStatus(snapshot, context);
  addRestore(snapshot, context);
  addExport(snapshot, context);
  addImport(context);
}

function addSave(snapshot: Command, { action }: Context): void {
  snapshot
    .command("save <file>")
    .description("save all keyspaces with their settings, and check the file")
    .addHelpText(
      "after",
      examples(
        ["holdfast snapshot save backup.db", "the cluster serves reads and writes meanwhile"],
        ["holdfast --endpoints 127.0.0.1:22379 snapshot save backup.db", "from this node"],
        ["holdfast snapshot save shop.db --keyspace shop", "only this keyspace"],
      ),
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(snapshotSave));
}

function addStatus(snapshot: Command, { action }: Context): void {
  snapshot
    .command("status <file>")
    .description("check a snapshot file and show a summary")
    .addHelpText(
      "after",
      examples(["holdfast snapshot status backup.db -o json", "exit status 3 if it is damaged"]),
    )
    .addHelpText("after", OUTPUT_ONLY)
    .action(action(snapshotStatus));
}

function addRestore(snapshot: Command, { action }: Context): void {
  const command = snapshot
    .command("restore <from>")
    .description(
      "create a new cluster or keyspace from a snapshot or a backup, or restore some keys",
    )
    .option(
      "--config <file>",
      "cluster file of the new cluster; all data directories that it names are created on this machine",
    )
    .option(
      "--first-start <id>",
      "with --config, before each start of this node: restore only if the cluster is new",
    )
    .option("--prefix <prefix>", "write the keys that start with PREFIX to the running cluster")
    .option(
      "--into <name>",
      "with --prefix: replace PREFIX in the written keys; otherwise the name of the new keyspace",
    )
    .option("--replace", "with --keyspace: replace a keyspace that has lost all its replicas")
    .option("--dry-run", "with --prefix: only show what would be written")
    .option(
      "--bump-revision <n>",
      "add this number to the snapshot's revision, and compact all revisions below the sum (default: start at a revision that grows with the clock; 0 for a snapshot of etcd)",
    )
    .option("--revision <n>", "from a continuous backup: the state at this revision")
    .option("--at <time>", "from a continuous backup: the state at this time, with its time zone")
    .option(
      "--cluster <id>",
      "from a continuous backup: the id or name of the cluster, if the target has several",
    )
    .addHelpText(
      "after",
      examples(
        [
          "holdfast snapshot restore backup.db --config cluster.yaml",
          "then move each directory to its machine and start the nodes",
        ],
        [
          "holdfast snapshot restore etcd.db --config cluster.yaml",
          "from a snapshot of etcd, with its revisions, leases, users and roles",
        ],
        [
          "holdfast snapshot restore file:///mnt/backups/holdfast --config cluster.yaml --at 2026-12-24T15:00:00Z",
          "from a continuous backup; without --at and --revision its newest state",
        ],
        [
          "holdfast snapshot restore backup.db --config cluster.yaml --bump-revision 0",
          "keeps the revisions; safe only if no client has seen a later one than the snapshot's",
        ],
        [
          "holdfast snapshot restore shop.db --keyspace shop",
          "creates this keyspace in the running cluster",
        ],
        [
          "holdfast snapshot restore backup.db --prefix shop/cart/ --dry-run",
          "shows which keys of the running cluster would be created or replaced; without --dry-run it writes them",
        ],
      ),
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(restore));
  addSettings(command.optionsGroup("Options for a new keyspace:")).addOption(
    new Option("--replicas <n>", "nodes with its data (default: as in the backup, or 3)").choices([
      "3",
      "5",
    ]),
  );
}

function addExport(snapshot: Command, { action }: Context): void {
  snapshot
    .command("export <file> <etcd-file>")
    .description("convert a snapshot file into a snapshot of etcd, without users and roles")
    .addHelpText(
      "after",
      examples([
        "holdfast snapshot export backup.db etcd.db",
        "then restore it with etcd's own tool: etcdutl snapshot restore etcd.db",
      ]),
    )
    .addHelpText(
      "after",
      "\nThe options --keyspace and -o are also accepted; see holdfast --help.\n",
    )
    .action(action(snapshotExport));
}

function addImport({ program, action }: Context): void {
  program
    .command("import <source>")
    .description("copy the keys and leases of a running etcd into this cluster, and compare both")
    .usage("etcd://HOST:PORT[,HOST:PORT...] [OPTIONS]")
    .option("--prefix <prefix>", "only keys that start with PREFIX")
    .option("--follow", "also copy later changes, until Ctrl-C")
    .option("--source-user <name>", "log in to etcd as this user; NAME:PASSWORD is possible too")
    .option("--source-password <text>", "its password (default: ask for it)")
    .option("--source-cacert <file>", "connect to etcd with TLS, and trust the CAs in this file")
    .option("--source-cert <file>", "the certificate of this client for etcd")
    .option("--source-key <file>", "the key of that certificate")
    .addHelpText(
      "after",
      examples(
        [
          "holdfast import etcd://10.0.0.1:2379,10.0.0.2:2379",
          "copies all keys as they are at one revision; this cluster must not have keys yet",
        ],
        [
          "holdfast import etcd://10.0.0.1:2379 --prefix shop/ --follow",
          "to move without a long pause: stop the clients, press Ctrl-C, and start the clients with this cluster",
        ],
      ),
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(importFrom));
}
