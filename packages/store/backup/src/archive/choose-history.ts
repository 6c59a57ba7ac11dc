import { HoldfastError } from "@holdfast/base";
import { type History, NotRestorableError, type Origin, type RestorePoint } from "./history.ts";

/** The request means no history of the target, or several. The message lists them. */
export class ClusterNotChosenError extends HoldfastError {
  readonly code = "CLUSTER_NOT_CHOSEN";
  readonly outcome = "not-applied";
}

/**
 * Returns the history that a restore means. If it could mean several, one of them must have
 * replaced all others, such as by a restore.
 *
 * @param wanted the id of a history, or the id or name of a cluster. Default: any.
 * @param point Its time may be before the cluster began its last history.
 * @throws ClusterNotChosenError, NotRestorableError if there are no histories
 */
export function chooseHistory(
  histories: readonly History[],
  wanted?: string,
  { time = Number.POSITIVE_INFINITY, now = Number.POSITIVE_INFINITY }: RestorePoint = {},
): History {
  if (histories.length === 0) throw new NotRestorableError("the target contains no backup");
  const all = namedHistories(histories, wanted);
  // The clock may have been ahead when a history began.
  const hasBegun = ({ beganAt, objects }: History): boolean =>
    beganAt <= time || beganAt > now || objects.some((each) => each.time <= time);
  const earlier = all.filter((each) => each.origin?.follows === undefined || hasBegun(each));
  const named = earlier.length > 0 ? earlier : all;
  const chosen = named.find((each) => named.every((other) => descends(each, other, histories)));
  if (chosen !== undefined) return chosen;
  throw notChosen(named);
}

/**
 * Returns the latest history of the cluster that a restore with these arguments has created;
 * `undefined` if there is none.
 *
 * @throws ClusterNotChosenError if that may have been a rehearsal
 */
export function chooseRestored(
  histories: readonly History[],
  wanted: Pick<Origin, "clusterName" | "restoreId">,
): History | undefined {
  const named = histories.filter(({ origin }) => origin?.clusterName === wanted.clusterName);
  const restored = named.filter(
    ({ origin, newest }) => origin?.restoreId === wanted.restoreId && newest !== undefined,
  );
  const latest = restored.at(-1);
  const isInDoubt = named.some((source) =>
    restored.some(
      (each) => isSource(source, each.origin?.restoredFrom) && hasOutlived(source, each),
    ),
  );
  if (latest === undefined || !isInDoubt) return latest;
  // The source's id cannot be the answer, because it may be among the arguments already.
  throw new ClusterNotChosenError(
    `this restore has already created cluster ${latest.cluster}, but its source kept running, so that may have been a rehearsal:
  --instead-of ${latest.id} (Helm: restore.insteadOf), added to these arguments, restores the source again
  --cluster ${latest.id} (Helm: restore.cluster), as the only selection from backup.target, restores that cluster: ${latest.describe()}`,
  );
}

function notChosen(histories: readonly History[]): ClusterNotChosenError {
  return new ClusterNotChosenError(
    `the target contains ${histories.length} backups with different data:\n${listHistories(histories)}`,
  );
}

/**
 * Returns the histories that `wanted` names, as for {@link chooseHistory}.
 *
 * @throws ClusterNotChosenError if there are only others
 */
export function namedHistories(
  histories: readonly History[],
  wanted: string | undefined,
): readonly History[] {
  if (wanted === undefined || histories.length === 0) return histories;
  const named = histories.filter(
    ({ id, cluster, origin }) =>
      wanted === origin?.clusterName || [id, cluster].includes(wanted.toLowerCase()),
  );
  if (named.length > 0) return named;
  throw new ClusterNotChosenError(
    `the target does not contain cluster ${wanted}, only:\n${listHistories(histories)}`,
  );
}

/** Returns one line for each history. */
export function listHistories(histories: readonly History[]): string {
  return histories
    .map((each) => `  --cluster ${each.id} (${each.title}): ${each.describe()}`)
    .join("\n");
}

/**
 * A cluster that was restored beside its running parent or under another name, such as for a test,
 * has not replaced the parent.
 */
function descends(history: History, ancestor: History, histories: readonly History[]): boolean {
  if (history === ancestor) return true;
  const from = history.origin?.follows ?? history.origin?.restoredFrom;
  const others = histories.filter((each) => each !== history);
  const [parent, ...more] = others.filter((each) => isSource(each, from));
  if (parent === undefined || more.length > 0) return false;
  const hasSameName = parent.origin?.clusterName === history.origin?.clusterName;
  return !hasOutlived(parent, history) && hasSameName && descends(parent, ancestor, others);
}

/** @param from the id of a history or of a cluster, as in an origin */
export function isSource({ id, cluster }: History, from: string | undefined): boolean {
  return from === id || from === cluster;
}

/**
 * A leader before version 0.7.0 objects to no rival, but it too writes records while it is idle.
 */
function hasOutlived(source: History, history: History): boolean {
  const { rivals, agesNumber, ranAt } = source.activity;
  if (rivals.includes(history.id)) return true;
  const numberAtStart = history.origin?.sourceAgesNumbers?.[source.id];
  if (typeof numberAtStart === "number" && agesNumber > numberAtStart) return true;
  // Version 0.6.0 stores no such number. Timestamps work only if both clusters' clocks agree.
  const latest = [source.newest, ...source.all("hashes", "drills")];
  return ranAt > history.beganAt || latest.some((each) => (each?.time ?? 0) > history.beganAt);
}
