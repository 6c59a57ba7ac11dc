import { backupDrill, backupStatus } from "../commands/backup.ts";
import { type Context, examples, GLOBAL_OPTIONS_HELP } from "./context.ts";

export function addBackupCommands({ program, action }: Context): void {
  program.commandsGroup("Cluster:");
  const backup = program
    .command("backup")
    .description("inspect or test the continuous backup that the cluster file sets up")
    .usage("status|drill TARGET [OPTIONS]");
  backup
    .command("status <target>")
    .description("show which states can be restored, and how old the newest one is")
    .option("--cluster <id>", "only the backups of the cluster with this id or name")
    .addHelpText(
      "after",
      examples(
        ["holdfast backup status file:///mnt/backups/holdfast", "as in backup.target of the file"],
        [
          "holdfast snapshot restore file:///mnt/backups/holdfast --config cluster.yaml",
          "restores the newest state",
        ],
      ),
    )
    .action(action(backupStatus));
  backup
    .command("drill <target>")
    .description("restore it into a temporary directory, and compare it with the running cluster")
    .option(
      "--cluster <id>",
      "the backup of the cluster with this id or name (default: that of the running cluster)",
    )
    .addHelpText(
      "after",
      examples(
        [
          "holdfast backup drill file:///mnt/backups/holdfast",
          "reads every byte; exit status 3 if one is damaged or the data differ",
        ],
        [
          "TMPDIR=/large holdfast backup drill file:///mnt/backups/holdfast",
          "needs space for the data",
        ],
      ),
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(backupDrill));
}
