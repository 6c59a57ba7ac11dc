// A node must recognize the backup of a development build, although only the converter reads it.
import { type ArchiveObject, nameOf, objectsOf } from "./archive-objects.ts";
import { History } from "./history.ts";

/** The names lack the two rolling hashes and the suffix. */
const NAME = /^([0-9a-f]+\/[a-z]+\/\d{16}-\d{16}-\d{16}-)(\d{4}-[\dT.-]+Z)$/;
const NO_HASHES = "00000000-00000000-";
const SUFFIX = ".v1";

/**
 * Returns the backups that a development build has written, the oldest first, given all names in a
 * target. They do not record their cluster's name, so one that was converted takes that of its
 * first successor in `later`.
 */
export function developmentHistories(
  names: readonly string[],
  later: readonly History[] = [],
): readonly History[] {
  const objects = objectsOf(
    names
      .filter((name) => NAME.test(name))
      .map((name) => name.replace(NAME, `$1${NO_HASHES}$2${SUFFIX}`)),
  );
  const histories = [...new Set(objects.map(({ history }) => history))].map((id) => {
    const own = objects.filter(({ history }) => history === id);
    const unnamed = new History(id, own);
    const successor = later.find(
      ({ origin }) => origin?.restoredFrom === id || origin?.restoredFrom === unnamed.cluster,
    )?.origin;
    if (successor === undefined) return unnamed;
    return new History(id, own, { clusterName: successor.clusterName, time: unnamed.beganAt });
  });
  return histories.sort((a, b) => a.beganAt - b.beganAt);
}

/** Returns the name under which an object of {@link developmentHistories} is stored. */
export function developmentNameOf(object: ArchiveObject): string {
  return nameOf(object).replace(`-${NO_HASHES}`, "-").slice(0, -SUFFIX.length);
}
