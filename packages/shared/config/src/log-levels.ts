// This file is an entry point of the package: the command imports it for its help without loading
// zod and yaml.

/** From the most to the fewest messages. */
export const LOG_LEVELS = ["debug", "info", "warn", "error", "silent"] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];
