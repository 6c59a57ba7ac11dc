/** A command that runs against both stores. The cases run in order, on the same stores. */
export interface EtcdctlCase {
  /**
   * `{lease}` stands for the id from the last `lease grant`, `{client}` for an endpoint,
   * `{directory}` for a directory for files.
   */
  readonly args: readonly string[];
  readonly input?: string;
  /** For a command that does not end by itself: the test stops it when its output matches this. */
  readonly until?: RegExp;
  /**
   * For a command that neither ends nor prints: the test stops it when the output of this other
   * command matches.
   */
  readonly untilOther?: { readonly args: readonly string[]; readonly prints: RegExp };
  /** The method whose response `-w protobuf` prints. */
  readonly prints?: string;
  /** Why the case does not run yet. */
  readonly pending?: string;
  /** Why the outputs may differ. The case does not run. */
  readonly exempt?: string;
  /** The part of the output that differs between clusters. */
  readonly own?: RegExp;
}

export function isRun({ pending, exempt }: EtcdctlCase): boolean {
  return pending === undefined && exempt === undefined;
}

export function nameOf({ args, input }: EtcdctlCase): string {
  const line = args.map((word) => (word === "" ? '""' : word)).join(" ");
  return input === undefined ? line : `${line} <<< ${JSON.stringify(input)}`;
}
