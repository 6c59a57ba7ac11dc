import { type Revision, shellWord } from "@holdfast/base";

/** The writes that a backup has, and the survivors of a keyspace lack. */
export interface LostWrites {
  readonly target: string;
  readonly keyspace: string;
  readonly history: string;
  /** The newest revision of the survivors. */
  readonly after: Revision;
  /** The newest revision of the backup. */
  readonly revision: Revision;
}

/** Returns the command that lists the lost writes, for a POSIX shell. */
export function restoreCommand({ target, keyspace, history, after, revision }: LostWrites): string {
  return `holdfast backup restore-keys ${shellWord(target)} --keyspace ${keyspace} --cluster ${history} --revision ${revision} --lost-after ${after} --prefix '' --yes --dry-run`;
}
