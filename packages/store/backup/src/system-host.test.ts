import { tmpdir } from "node:os";
import { pathToFileURL } from "node:url";
import { silentLogger } from "@holdfast/base";
import { expect, test } from "vitest";
import { openBackupStore } from "./store/open-backup-store.ts";
import { systemHost } from "./system-host.ts";

test("a restore drill aborts before it fills the data volume", async () => {
  let roomBytes = 2 ** 30;
  const dataVolume = { path: tmpdir(), roomBytes: () => roomBytes };
  const host = systemHost(openBackupStore(pathToFileURL(tmpdir()).href), silentLogger, {
    dataVolume,
  });
  const rows = [{ key: "k", value: new Uint8Array(100_000) }];

  await host.withEngine(async (engine) => {
    await engine.writeDurably(rows);
    roomBytes = 50_000;
    await expect(engine.writeDurably(rows)).rejects.toThrowErrorMatchingInlineSnapshot(
      `[Error: restore drill aborted: the data volume is low on space. Free disk space, or set TMPDIR to another volume]`,
    );
  });
});
