import type { ClusterConfig } from "./cluster-config.ts";
import { writtenConfig } from "./format-cluster-config.ts";
import type { ResolvedNodeConfig } from "./resolve-node-config.ts";

/** What a running node does with a configuration that it has read again. */
export interface ReloadedNodeConfig {
  /** The running configuration with the settings that a node can change while it runs. */
  readonly resolved: ResolvedNodeConfig;
  /** The changed settings with their new values, for example `limits.slowRequestMs`. */
  readonly changed: Readonly<Record<string, unknown>>;
  /** The names of the changed settings that need a restart of the node. */
  readonly needRestart: readonly string[];
}

/**
 * Compares the running configuration with one that was read again, and takes over what can change
 * at run time.
 */
export function reloadNodeConfig(
  running: ResolvedNodeConfig,
  read: ResolvedNodeConfig,
): ReloadedNodeConfig {
  const { config, node } = running;
  const { limits, backup, compaction, healing, http } = read.config;
  const { diskReserveBytes, rangeBytesMax, stallLimitMs, keyIndexBytes, memoryBytes } =
    config.limits;
  const { logLevel } = read;
  const next: ClusterConfig = Object.freeze({
    ...config,
    logLevel: read.config.logLevel,
    limits: Object.freeze({
      ...limits,
      diskReserveBytes,
      rangeBytesMax,
      stallLimitMs,
      keyIndexBytes,
      memoryBytes,
    }),
    compaction,
    healing,
    http,
    backup:
      config.backup &&
      Object.freeze({ ...(backup ?? config.backup), target: config.backup.target }),
  });
  const before = settingsOf(running.logLevel, config);
  const after = settingsOf(logLevel, next);
  const wanted = settingsOf(logLevel, read.config);
  return {
    resolved: Object.freeze({ config: next, node, logLevel }),
    changed: Object.fromEntries(
      differing(before, after).map((name) => [name, after.get(name) ?? "default"]),
    ),
    needRestart: differing(after, wanted),
  };
}

/** Returns the settings by their names in a cluster file. */
function settingsOf(logLevel: string, config: ClusterConfig): ReadonlyMap<string, unknown> {
  const groups = Object.entries({ ...writtenConfig(config), logLevel });
  return new Map(
    groups.flatMap(([name, value]): [string, unknown][] =>
      typeof value !== "object" || Array.isArray(value)
        ? [[name, value]]
        : Object.entries(value).map(([field, inner]) => [`${name}.${field}`, inner]),
    ),
  );
}

function differing(
  one: ReadonlyMap<string, unknown>,
  other: ReadonlyMap<string, unknown>,
): readonly string[] {
  const names = [...new Set([...one.keys(), ...other.keys()])];
  return names.filter((name) => JSON.stringify(one.get(name)) !== JSON.stringify(other.get(name)));
}
