import { backupDrill, backupStatus } from "../commands/backup.ts";
import { type Context, GLOBAL_OPTIONS_HELP } from "./context.ts";
import { addRestoreCommands } from "./restore-commands.ts";

export function addBackupCommands(context: Context): void {
  const { program, action } = context;
  const backup = program
    .command("backup")
    .description("restore from a snapshot file or a continuous backup, or check that backup");
  addRestoreCommands(backup, context);
  backup
    .command("status <target>")
    .description("show the restorable states, and the age of the latest one")
    .option("--cluster <id>", "only backups from the cluster with this ID or name")
    .examples(
      [
        "holdfast backup status file:///mnt/backups/holdfast",
        "same as backup.target in the cluster file",
      ],
      [
        "holdfast backup restore-cluster file:///mnt/backups/holdfast --config cluster.yaml",
        "restores the newest state",
      ],
    )
    .action(action(backupStatus));
  backup
    .command("drill <target>")
    .description("restore it into a temporary directory, and compare it with the running cluster")
    .option("--cluster <id>", "source cluster ID or name (default: the running cluster)")
    .examples(
      [
        "holdfast backup drill file:///mnt/backups/holdfast",
        "reads every byte; exit status 3 on corruption or a data mismatch",
      ],
      [
        "TMPDIR=/large holdfast backup drill file:///mnt/backups/holdfast",
        "requires disk space for the data",
      ],
    )
    .addHelpText("after", GLOBAL_OPTIONS_HELP)
    .action(action(backupDrill));
}
