import { alarmDisarm, alarmList } from "../commands/cluster/alarm.ts";
import type { cert } from "../commands/cluster/cert.ts";
import { compact } from "../commands/cluster/compact.ts";
import { hash } from "../commands/cluster/hash.ts";
import { tolerance } from "../commands/cluster/tolerance.ts";
import { top } from "../commands/cluster/top.ts";
import type { join } from "../commands/member/join.ts";
import type { serve } from "../commands/serve.ts";
import { status } from "../commands/status.ts";
import type { up } from "../commands/up.ts";
import { reportFatal } from "../serve/report-fatal.ts";
import { UsageError } from "../usage-error.ts";
import {
  type Context,
  enableFaultsOption,
  GLOBAL_OPTIONS_HELP,
  logLevelOption,
} from "./context.ts";

/** Adds the commands that run, check and maintain a cluster. */
export function addClusterCommands(context: Context): void {
  addStatus(context);
  addTolerance(context);
  addTop(context);
  addHash(context);
  addCompact(context);
  addUp(context);
  addServe(context);
  addEtcd(context);
  addJoin(context);
  addCert(context);
  addAlarm(context);
}

function addStatus({ program, action }: Context): void {
  program
    .command("status")
    .description("show the cluster's fault tolerance and each node's status")
    .examples(
      [
        "holdfast status",
        "the first line shows which nodes and zones the cluster can lose; exit status 4 if the cluster is not accepting writes",
      ],
      ["holdfast status -o json", "the status of each node, with etcd's field names"],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(status));
}

function addTolerance({ cluster, action }: Context): void {
  cluster
    .command("tolerance")
    .description("show which nodes and zones can fail now, and which nodes are critical")
    .examples(
      ["holdfast cluster tolerance", "also warns about a suboptimal zone layout"],
      [
        "holdfast cluster tolerance -o json",
        "for scripts; exit status 4 if the cluster is not accepting writes",
      ],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(tolerance));
}

function addTop({ cluster, action }: Context): void {
  cluster
    .command("top")
    .description("show each node's load, the busiest clients and hottest keys")
    .option("--once", "measure one interval, print it and exit; the default without a terminal")
    .option("--interval <seconds>", "sampling interval", "2")
    .examples(
      ["holdfast cluster top", "shows rates over the last 2 seconds until Ctrl-C"],
      ["holdfast cluster top --once --interval 10", "averages over the next 10 seconds"],
      ["holdfast cluster top -o json", "for scripts: one measurement"],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(top));
}

function addHash({ cluster, action }: Context): void {
  cluster
    .command("hash")
    .description("compare the state hashes of all nodes")
    .examples(
      [
        "holdfast cluster hash",
        "the first line shows whether the nodes have identical data; exit status 3 if not",
      ],
      ["holdfast cluster hash -o json", "the hash of each node, with etcd's field names"],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(hash));
}

function addCompact({ cluster, action }: Context): void {
  cluster
    .command("compact <rev>")
    .description("compact the history before revision REV on all nodes; current values are kept")
    .option("--physical", "wait until one node has reclaimed the disk space")
    .examples(
      ["holdfast cluster compact 1000", "later reads of revisions before 1000 fail"],
      [
        "holdfast cluster compact 1000 --physical --timeout 1m",
        "also wait until the disk space is reclaimed",
      ],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(compact));
}

const MOVED = "all nodes have new addresses: never dial the former ones again";

function addUp({ program, action }: Context): void {
  program
    .command("up [file]")
    .description("run all nodes in a cluster file on this machine, until Ctrl-C")
    .option("--moved", MOVED)
    .addOption(logLevelOption())
    .addOption(enableFaultsOption())
    .examples(
      ["holdfast up", "three nodes, from cluster-configs/three-nodes.yaml"],
      ["holdfast up cluster-configs/five-nodes.yaml", "five nodes; tolerates two failures"],
    )
    .action(
      action(async (...given: Parameters<typeof up>) => {
        // Loaded here, because reading cluster files needs large libraries.
        const commands = await import("../commands/up.ts");
        return commands.up(...given);
      }),
    );
}

function addServe({ program, terminal, action }: Context): void {
  const command = program.command("serve").description("run one node from a cluster file");
  if (!terminal.isInteractive) {
    const outputError = (text: string) => {
      const failure = new UsageError(text.replace(/^error: /, "").trimEnd());
      void reportFatal(terminal, failure, { node: undefined });
    };
    command.configureOutput({ outputError }).showHelpAfterError(false);
  }
  command
    .requiredOption("--config <file>", "path to the cluster file, identical on all nodes")
    .requiredOption("--node <id>", "id of this node in the cluster file")
    .option("--check", "validate the configuration, print the effective settings, and exit")
    .option(
      "--bootstrap",
      "bootstrap the cluster without waiting for all nodes in the cluster file",
    )
    .option("--force-new-cluster", "after quorum loss: drop all other members, and keep the data")
    .option("--moved", MOVED)
    .option("--rejoin", "if this node was removed and re-added: replace its store, and exit")
    .option("--client <address>", "advertised client address; overrides the file")
    .option("--peer <address>", "advertised peer address; overrides the file")
    .option("--listen-client <address>", "client listen address, such as 0.0.0.0:2379")
    .option("--listen-peer <address>", "peer listen address")
    .option("--allow-anonymous <list>", "clients, peers or both: admit them without credentials")
    .option("--data <directory>", "data directory; overrides the file")
    .option("--zone <name>", "zone; overrides the file")
    .option("--cluster-size <n>", "use only this node and the first n nodes of the file")
    .option("--heartbeat-ms <n>", "overrides the file; must be the same on all nodes")
    .option("--election-timeout-ms <n>", "overrides the file; must be the same on all nodes")
    .option("--quota-bytes <n>", "storage quota; overrides the file; -1: unlimited")
    .option("--compaction-mode <mode>", "periodic or revision; overrides the file")
    .option(
      "--compaction-retention <value>",
      "history retention, such as 1h or 10000; 0: no auto-compaction",
    )
    .addOption(enableFaultsOption())
    .addOption(logLevelOption())
    .examples(
      [
        "holdfast serve --config cluster.yaml --node n1",
        "logs to standard output; SIGTERM transfers leadership, then drains in-flight requests",
      ],
      [
        "HOLDFAST_DATA=/var/lib/holdfast holdfast serve --config cluster.yaml --node n1",
        "environment variables override the file",
      ],
    )
    .action(
      action(async (...given: Parameters<typeof serve>) => {
        const commands = await import("../commands/serve.ts");
        return commands.serve(...given);
      }),
    );
}

function addEtcd({ program }: Context): void {
  program
    .command("etcd", { hidden: true })
    .description("run one node with etcd's flags; holdfast etcd --help lists them")
    .allowUnknownOption()
    .allowExcessArguments()
    // `run` starts this command if it is the first argument.
    .action(() => program.error("error: etcd must be the first argument"));
}

function addJoin({ member, action }: Context): void {
  member
    .command("join <address>")
    .description("add this machine to the cluster of the node at ADDRESS, and run its node")
    .requiredOption("--name <id>", "name of the new node, unique in the cluster")
    .requiredOption("--client <address>", "advertised client address, host:port")
    .requiredOption("--peer <address>", "advertised peer address, host:port")
    .option("--listen-client <address>", "client listen address, such as 0.0.0.0:2379")
    .option("--listen-peer <address>", "peer listen address")
    .option("--data <directory>", "data directory (default: .data/NAME)")
    .option("--zone <name>", "failure domain of this node, such as a data center")
    .option("--region <name>", "region of this node, if the other nodes set one")
    .option("--learner", "join as a standby, which does not vote until it replaces a failed voter")
    .option("--read-replica", "join as a read replica, which never votes")
    .addOption(logLevelOption())
    .examples([
      "holdfast member join 10.0.0.1:2379 --name n4 --client 10.0.0.4:2379 --peer 10.0.0.4:2380",
      "after a reboot, the same command restarts the node",
    ])
    .action(
      action(async (...given: Parameters<typeof join>) => {
        const commands = await import("../commands/member/join.ts");
        return commands.join(...given);
      }),
    );
}

function addCert({ cluster, action }: Context): void {
  cluster
    .command("cert <file>")
    .description("create the missing certificates that a cluster file references")
    .option("--client <names...>", "also create certificates for these clients")
    .option("--days <n>", "validity period of the new certificates", "365")
    .examples([
      "holdfast cluster cert cluster-configs/secure-three-nodes.yaml --client alice",
      "writes alice.crt and alice.key next to the CA; never copy a CA key (ca.key, peer-ca.key) to a node",
    ])
    .action(
      action(async (...given: Parameters<typeof cert>) => {
        const commands = await import("../commands/cluster/cert.ts");
        return commands.cert(...given);
      }),
    );
}

function addAlarm({ cluster, action }: Context): void {
  const alarm = cluster
    .command("alarm")
    .description("list or disarm the alarms that make the cluster reject writes");
  alarm
    .command("list")
    .description(
      "list the alarms: NOSPACE (quota or disk is full), CORRUPT (member data has diverged)",
    )
    .examples(["holdfast cluster alarm list -o json", "with etcd's field names"])
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(alarmList));
  alarm
    .command("disarm")
    .description("disarm all alarms; a disk-full alarm clears itself once space is free")
    .examples(["holdfast cluster alarm disarm", "after a diverged member has been rebuilt"])
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(alarmDisarm));
}
