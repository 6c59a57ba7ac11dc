import { hexId, type Logger } from "@holdfast/base";
import { escapeControls, readableText } from "@holdfast/base/node";
import type { LogLevel } from "@holdfast/config";
import { type DestinationStream, type LoggerOptions, pino } from "pino";
import { logTo } from "./log-output.ts";

/**
 * Fields with the id of a member or cluster. The log shows them in hexadecimal, like etcd's tools.
 */
const ID_FIELDS = ["member", "leader", "formerLeader", "successor", "replaces", "clusterId"];

function withHexIds(fields: Record<string, unknown>): Record<string, unknown> {
  const ids = ID_FIELDS.flatMap((name) => {
    const id = fields[name];
    return typeof id === "number" || typeof id === "bigint" ? [[name, hexId(id)]] : [];
  });
  return ids.length === 0 ? fields : { ...fields, ...Object.fromEntries(ids) };
}

/**
 * Creates a logger that writes each event as a line of JSON:
 * `{"level":"info","time":"…","msg":"…", …}`.
 *
 * @param minimum Returns the current log level. Loggers of pino keep the level with which they were
 * created.
 * @param destination default: standard output
 */
export function pinoLogger(minimum: () => LogLevel, destination?: DestinationStream): Logger {
  const { values } = pino.levels;
  const options: LoggerOptions = {
    level: "debug",
    base: null,
    timestamp: pino.stdTimeFunctions.isoTime,
    hooks: {
      streamWrite: escapeControls,
      logMethod(line, write, level) {
        if (level >= (values[minimum()] ?? Number.POSITIVE_INFINITY)) write.apply(this, line);
      },
    },
    formatters: {
      level: (label: string) => ({ level: label }),
      log: withHexIds,
    },
    serializers: { failure: pino.stdSerializers.err, prefix: readableText },
  };
  return pino(options, destination ?? logTo());
}
