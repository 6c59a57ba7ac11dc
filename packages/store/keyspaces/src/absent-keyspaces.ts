import {
  type AbsentKeyspace,
  type Catalogue,
  type Keyspace,
  KeyspaceError,
  SETTINGS,
} from "./catalogue.ts";

/** The number of absent keyspaces that the catalogue remembers. */
export const ABSENT_MAX = 256;

/** Keeps the settings of a dropped keyspace if users are bound to it. */
export function rememberDropped(catalogue: Catalogue, keyspace: Keyspace): Catalogue {
  if (keyspace.users === undefined) return catalogue;
  const { absent = [] } = catalogue;
  if (absent.length >= ABSENT_MAX) {
    throw new KeyspaceError(
      "INVALID_KEYSPACE",
      `the cluster already holds user bindings for ${ABSENT_MAX} absent keyspaces: release some with holdfast keyspace forget NAME`,
    );
  }
  return withAbsent(catalogue, [...absent, { ...SETTINGS.parse(keyspace), reason: "dropped" }]);
}

/** Removes the names and the users that now belong to an existing keyspace. */
export function withoutClaimed(catalogue: Catalogue): Catalogue {
  const { keyspaces, absent = [] } = catalogue;
  const bound = new Set(keyspaces.flatMap(({ users = [] }) => users));
  return withAbsent(
    catalogue,
    absent
      .filter(({ name }) => keyspaces.every((keyspace) => keyspace.name !== name))
      .map((each) => ({ ...each, users: each.users?.filter((user) => !bound.has(user)) }))
      .filter(({ reason, users = [] }) => reason !== "dropped" || users.length > 0),
  );
}

/** Releases the users of an absent keyspace. Any other name changes nothing. */
export function forget(catalogue: Catalogue, name: string | undefined): Catalogue {
  const { absent = [] } = catalogue;
  const others = absent.filter((each) => each.name !== name);
  return others.length === absent.length ? catalogue : withAbsent(catalogue, others);
}

function withAbsent(catalogue: Catalogue, absent: readonly AbsentKeyspace[]): Catalogue {
  return { ...catalogue, absent: absent.length === 0 ? undefined : absent };
}
