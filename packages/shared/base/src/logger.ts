/**
 * The fields of a log line. They never contain values of users' keys, nor key names at `info` and
 * above, except those of slow requests.
 *
 * The field `event` names a kind of event, such as `election`. Nodes keep the lines that have it,
 * for `holdfast cluster events`. They should be few, and their messages must make sense without the
 * lines before. Each also has a stable `code`, listed in docs/reference/diagnostics.md.
 */
export type LogFields = Readonly<Record<string, unknown>>;

/**
 * The log of a component. `error`: an operator must act. `warn`: the system has recovered, but the
 * cause needs attention. `info`: the state has changed. `debug`: individual messages.
 */
export interface Logger {
  error(fields: LogFields, message: string): void;
  warn(fields: LogFields, message: string): void;
  info(fields: LogFields, message: string): void;
  debug(fields: LogFields, message: string): void;
  child(fields: LogFields): Logger;
}

const silence = (): void => undefined;

export const silentLogger: Logger = {
  error: silence,
  warn: silence,
  info: silence,
  debug: silence,
  child: () => silentLogger,
};
