import { notRestored } from "./cluster-verdict.ts";
import type { Finding, Observation } from "./observation.ts";

/** A job may save `default` this much later than another keyspace, in seconds. */
const BEHIND_SECONDS_MAX = 86_400;

/** Returns the findings about keyspaces that a backup or a restore has left out. */
export function backupFindings(observation: Observation): readonly Finding[] {
  const missing = notRestored(observation.view.placement).map(
    (name): Finding => ({
      code: "keyspace-not-restored",
      severity: "error",
      problem: `keyspace ${name} is not restored`,
      cause: "it was omitted when this cluster was restored",
      next: `docs/guides/backup.md#restore-a-keyspace, or holdfast keyspace forget ${name}`,
    }),
  );
  return [...missing, ...unsaved(observation)];
}

function unsaved({ view, nodes }: Observation): readonly Finding[] {
  const timesOf = (name: string): readonly number[] =>
    nodes.flatMap(
      ({ after }) =>
        after.get(`holdfast_keyspace_backup_timestamp_seconds{keyspace="${name}"}`) ?? [],
    );
  const due = Math.max(...timesOf("default")) - BEHIND_SECONDS_MAX;
  const names = (view.placement?.keyspaces ?? [])
    .map(({ name }) => name)
    .filter((name) => timesOf(name).length > 0 && Math.max(...timesOf(name)) < due);
  if (names.length === 0) return [];
  return [
    {
      code: "keyspace-no-backup",
      severity: "warning",
      problem: `these keyspaces have no recent backup: ${names.join(", ")}`,
      cause:
        "only the default keyspace has been saved; etcdctl snapshot save does not include the others",
      next: "use holdfast snapshot save, or a continuous backup: docs/guides/backup.md",
    },
  ];
}
