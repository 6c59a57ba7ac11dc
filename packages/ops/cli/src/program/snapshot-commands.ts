import { importFrom } from "../commands/cluster/import.ts";
import { snapshotExport, snapshotSave, snapshotStatus } from "../commands/snapshot.ts";
import {
  allowAnonymousOption,
  type Context,
  confirmPrefixOption,
  GLOBAL_OPTIONS_HELP,
  type HoldfastCommand,
} from "./context.ts";

const OUTPUT_ONLY = "\nThe option -o is also accepted; see holdfast --help.\n";

export function addSnapshotCommands(context: Context): void {
  const { program } = context;
  const snapshot = program
    .command("snapshot")
    .description("save all data to a file, or verify a file; restore with holdfast backup");
  addSave(snapshot, context);
  addStatus(snapshot, context);
  addExport(snapshot, context);
  addImport(context);
}

function addSave(snapshot: HoldfastCommand, { action }: Context): void {
  snapshot
    .command("save <file>")
    .description("save all keyspaces with their settings, and verify the file")
    .option("--serializable", "save possibly stale data from one node; works without a quorum")
    .examples(
      [
        "holdfast snapshot save backup.db",
        "has every acknowledged write; the cluster keeps serving",
      ],
      [
        "holdfast snapshot save last.db --serializable --endpoints 10.0.0.2:2379",
        "rescues the data of a lone replica",
      ],
      ["holdfast snapshot save shop.db --keyspace shop", "only this keyspace"],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(snapshotSave));
}

function addStatus(snapshot: HoldfastCommand, { action }: Context): void {
  snapshot
    .command("status <file>")
    .description("verify a snapshot file and show a summary")
    .examples(["holdfast snapshot status backup.db -o json", "exit status 3 if it is corrupted"])
    .addHelpText("after", OUTPUT_ONLY)
    .action(action(snapshotStatus));
}

function addExport(snapshot: HoldfastCommand, { action }: Context): void {
  snapshot
    .command("export <file> <etcd-file>")
    .description("convert a snapshot file to etcd's format, without users, roles and jobs")
    .addOption(allowAnonymousOption())
    .option(
      "--trust-clock",
      "shorten the TTLs of keys by the snapshot's age on this machine's clock",
    )
    .examples([
      "holdfast snapshot export backup.db etcd.db",
      "then restore it with etcd's own tool: etcdutl snapshot restore etcd.db",
    ])
    .addHelpText(
      "after",
      "\nThe options --keyspace and -o are also accepted; see holdfast --help.\n",
    )
    .action(action(snapshotExport));
}

function addImport({ cluster, action }: Context): void {
  cluster
    .command("import <source>")
    .description(
      "copy the keys and leases from a running etcd into this cluster, and verify the copy",
    )
    .usage("etcd://HOST:PORT[,HOST:PORT...] [OPTIONS]")
    .option("--prefix <prefix>", "only keys that start with PREFIX")
    .addOption(confirmPrefixOption())
    .option("--follow", "also copy later changes, until Ctrl-C")
    .option("--source-user <name>", "log in to etcd as NAME or NAME:PASSWORD")
    .option("--source-password <text>", "source password (default: prompt)")
    .option("--source-cacert <file>", "connect to etcd with TLS, and trust the CAs in this file")
    .option("--source-cert <file>", "client certificate for etcd")
    .option("--source-key <file>", "client certificate key for etcd")
    .addOption(allowAnonymousOption())
    .examples(
      [
        "holdfast cluster import etcd://10.0.0.1:2379,10.0.0.2:2379",
        "copies all keys as of one revision; this cluster must be empty",
      ],
      [
        "holdfast cluster import etcd://10.0.0.1:2379 --prefix shop/ --follow",
        "to migrate with minimal downtime: stop the clients, press Ctrl-C, and point the clients at this cluster",
      ],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(importFrom));
}
