import { Option } from "commander";
import { healExplain, healPause, healResume } from "../commands/cluster/heal.ts";
import { rollingRestart } from "../commands/cluster/rolling-restart.ts";
import { drain } from "../commands/member/drain.ts";
import {
  memberAdd,
  memberList,
  memberPromote,
  memberRemove,
  memberUpdate,
} from "../commands/member/member.ts";
import { memberApply } from "../commands/member/member-apply.ts";
import { moveLeader } from "../commands/member/move-leader.ts";
import { type Context, GLOBAL_OPTIONS_HELP } from "./context.ts";

/** Adds the commands that show and change the membership, and move the leader. */
export function addMemberCommands(context: Context): void {
  addList(context);
  addApply(context);
  addAdd(context);
  addRemove(context);
  addPromote(context);
  addUpdate(context);
  addMoveLeader(context);
  addDrain(context);
  addRollingRestart(context);
  addHeal(context);
}

function addList({ member, action }: Context): void {
  member
    .command("list")
    .description("list the members with their addresses and roles")
    .option("--serializable", "read a possibly stale list from one node; works without a leader")
    .examples(
      ["holdfast member list", "ids, names, addresses and roles"],
      ["holdfast member list -o json", "with etcd's field names, and ids in decimal"],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(memberList));
}

function addApply({ member, action }: Context): void {
  member
    .command("apply <file>")
    .description("change the members and their roles to match a cluster file, in safe steps")
    .option("--dry-run", "print the plan without making changes")
    .option("--only-remove", "add no nodes, and change nothing unless a node must be removed")
    .option("--yes", "remove nodes without prompting")
    .examples(
      ["holdfast member apply cluster.yaml --dry-run", "shows the steps"],
      ["holdfast member apply cluster.yaml", "runs them; safe to rerun after an interruption"],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(memberApply));
}

function addAdd({ member, action }: Context): void {
  member
    .command("add <name>")
    .description("add a node; it becomes a voter once it has caught up")
    .requiredOption("--peer <address>", "advertised peer address, host:port")
    .option(
      "--client <address>",
      "advertised client address, host:port (default: reported by the node when it joins)",
    )
    .option("--learner", "add it as a learner, which does not vote until it is promoted")
    .examples(
      ["holdfast member add n4 --peer 10.0.0.4:2380", "then start the node as printed"],
      ["holdfast member add n4 --peer 10.0.0.4:2380 --learner", "adds a non-voting replica"],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(memberAdd));
}

function addRemove({ member, action }: Context): void {
  member
    .command("remove <member>")
    .description("remove a member by name or ID; it may be the leader")
    .examples(
      ["holdfast member remove n2", "rejected if too few of the other members are running"],
      ["holdfast member remove 45991c6856826", "by its id, if two members have the same name"],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(memberRemove));
}

function addPromote({ member, action }: Context): void {
  member
    .command("promote <member>")
    .description("promote a learner to voter, by name or ID")
    .examples(["holdfast member promote n4", "rejected until the learner has caught up"])
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(memberPromote));
}

function addUpdate({ member, action }: Context): void {
  member
    .command("update <member>")
    .description("update a member's addresses, by name or ID")
    .option("--peer <address>", "advertised peer address, host:port")
    .option("--client <address>", "advertised client address, host:port")
    .examples([
      "holdfast member update n2 --peer 10.0.0.7:2380",
      "then restart the node with this address in its cluster file",
    ])
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(memberUpdate));
}

function addMoveLeader({ member, action }: Context): void {
  member
    .command("move-leader [member]")
    .description(
      "transfer leadership to a member, by name or ID (default: the most up-to-date one)",
    )
    .examples(
      ["holdfast member move-leader", "before you shut down the leader's machine"],
      ["holdfast member move-leader n3", "to this member; succeeds if it is already the leader"],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(moveLeader));
}

function addDrain({ member, action }: Context): void {
  member
    .command("drain <member>")
    .description(
      "prepare a node for shutdown: check that the cluster retains quorum without it, then transfer its leadership",
    )
    .option("--force", "also transfer leadership away from a critical node")
    .option("--keep-replicas", "for a restart: keep its named-keyspace replicas in place")
    .addOption(
      new Option("--undo", "allow the node to host named-keyspace replicas again").conflicts([
        "force",
        "keepReplicas",
      ]),
    )
    .examples([
      "holdfast member drain n2",
      "ends with: n2 is safe to stop; exit status 3 if writes would stop without it",
    ])
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(drain));
}

function addRollingRestart({ cluster, action }: Context): void {
  cluster
    .command("rolling-restart")
    .description("restart all nodes one at a time, without failing requests")
    .option("--force", "restart critical nodes too, and those with invalid certificate files")
    .option("--checked", "for an upgrade: holdfast serve --check has passed on every machine")
    .examples([
      "holdfast cluster rolling-restart",
      "after an upgrade; requires a supervisor that restarts each node, such as systemd or holdfast up",
    ])
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(rollingRestart));
}

function addHeal({ cluster, action }: Context): void {
  const heal = cluster
    .command("heal")
    .description("explain, pause or resume automatic replacement of failed voters");
  heal
    .command("explain")
    .description("explain the leader's voter replacement and replica placement decisions")
    .examples([
      "holdfast cluster heal explain",
      "for example: n3 is not replaced: disconnected for 42 s of 60 s",
    ])
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(healExplain));
  heal
    .command("pause")
    .description("pause voter replacement, for example during maintenance")
    .examples(["holdfast cluster heal pause", "persists across leader changes"])
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(healPause));
  heal
    .command("resume")
    .description("resume replacing failed voters")
    .examples(["holdfast cluster heal resume", "after the maintenance"])
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(healResume));
}
