import { type Logger, messageOf } from "@holdfast/base";
import {
  type ClusterConfig,
  type LogLevel,
  type ResolvedNodeConfig,
  reloadNodeConfig,
} from "@holdfast/config";

/** The configuration that a node uses. It changes when the node reads its cluster file again. */
export class RunningConfig {
  readonly #read: () => Promise<ResolvedNodeConfig>;
  #resolved: ResolvedNodeConfig;
  #isRequested = false;
  #reloading: Promise<void> | undefined;

  /** `read` reads the cluster file again. */
  constructor(resolved: ResolvedNodeConfig, read: () => Promise<ResolvedNodeConfig>) {
    this.#resolved = resolved;
    this.#read = read;
  }

  get cluster(): ClusterConfig {
    return this.#resolved.config;
  }

  get logLevel(): LogLevel {
    return this.#resolved.logLevel;
  }

  /**
   * Reads the configuration again, and logs what has changed. Requests during a reload cause one
   * more.
   *
   * @param apply Called with settings that have changed.
   */
  reload(logger: Logger, apply: (config: ClusterConfig) => void): Promise<void> {
    this.#isRequested = true;
    this.#reloading ??= this.#reloadAll(logger, apply).finally(() => {
      this.#reloading = undefined;
    });
    return this.#reloading;
  }

  async #reloadAll(logger: Logger, apply: (config: ClusterConfig) => void): Promise<void> {
    while (this.#isRequested) {
      this.#isRequested = false;
      try {
        this.#change(await this.#read(), logger, apply);
      } catch (error) {
        logger.error({ why: messageOf(error) }, "invalid configuration; keeping the previous one");
      }
    }
  }

  #change(read: ResolvedNodeConfig, logger: Logger, apply: (config: ClusterConfig) => void): void {
    const { resolved, changed, needRestart } = reloadNodeConfig(this.#resolved, read);
    const hasChanges = Object.keys(changed).length > 0;
    if (hasChanges) apply(resolved.config);
    const report = (): void =>
      logger.info(
        { code: "configuration-reloaded", ...(hasChanges && { changed }) },
        hasChanges
          ? "the configuration was reloaded"
          : "the configuration was reloaded: no reloadable setting has changed",
      );
    // The line appears if the old or the new log level shows it.
    const isShown = this.logLevel === "info" || this.logLevel === "debug";
    if (isShown) report();
    this.#resolved = resolved;
    if (!isShown) report();
    if (needRestart.length > 0) {
      logger.warn(
        { settings: needRestart },
        "these changed settings require a restart to take effect",
      );
    }
  }
}
