import type { Replica } from "@holdfast/replica";
import { ArchiveWriter } from "./archive-writer.ts";
import type { BackupHost, BackupSettings } from "./backup-host.ts";
import { DrillSchedule } from "./drill-schedule.ts";

/**
 * How long a node that stops waits for its backup, in ms. The next leader archives what is missing.
 */
const STOP_MS = 2_000;

/** The state of a backup as one node sees it. docs/reference/metrics.md explains the numbers. */
export interface BackupHealth {
  readonly lagSeconds: number;
  readonly snapshotAgeSeconds: number;
  readonly snapshotEverySeconds: number;
  readonly drillAgeSeconds: number;
  readonly isFailing: boolean;
}

/** What a node does for the continuous backup of its cluster. */
export class ContinuousBackup {
  readonly #writer: ArchiveWriter;
  readonly #drills: DrillSchedule;
  readonly #host: BackupHost;
  readonly #settings: () => BackupSettings;

  constructor(replica: Replica, host: BackupHost, settings: () => BackupSettings) {
    this.#writer = new ArchiveWriter(replica, host, settings);
    this.#drills = new DrillSchedule(replica, host, settings);
    this.#host = host;
    this.#settings = settings;
  }

  start(): void {
    this.#writer.start();
    this.#drills.start();
  }

  /** Archives what is missing, within {@link STOP_MS}. */
  stop(): Promise<void> {
    const { clock, logger } = this.#host;
    return new Promise((resolve) => {
      const cancel = clock.timer(STOP_MS, () => {
        logger.warn(
          { code: "backup-unfinished", event: "backup" },
          "shutting down with unfinished backup work",
        );
        resolve();
      });
      void Promise.all([this.#writer.stop(), this.#drills.stop()]).then(cancel).then(resolve);
    });
  }

  health(): BackupHealth {
    const { lagSeconds, snapshotAgeSeconds, isFailing } = this.#writer;
    return {
      lagSeconds,
      snapshotAgeSeconds,
      snapshotEverySeconds: this.#settings().snapshotEveryMs / 1000,
      drillAgeSeconds: this.#drills.ageSeconds,
      isFailing: isFailing || this.#drills.isFailing,
    };
  }
}
