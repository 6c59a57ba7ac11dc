/** The maximum length of the name of a keyspace. */
const NAME_LENGTH_MAX = 63;

/** Returns why a value is not the name of a keyspace; `undefined` if it is one. */
export function keyspaceNameProblem(name: unknown): string | undefined {
  const isText = typeof name === "string";
  if (isText && name.length <= NAME_LENGTH_MAX && /^[a-z0-9][a-z0-9_-]*$/.test(name))
    return undefined;
  const shown = isText ? JSON.stringify(name.slice(0, 2 * NAME_LENGTH_MAX)) : typeof name;
  return `${shown} is not a valid keyspace name: use 1 to ${NAME_LENGTH_MAX} lowercase letters, digits, "-" and "_", and begin with a letter or a digit`;
}
