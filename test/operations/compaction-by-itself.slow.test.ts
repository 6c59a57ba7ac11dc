import { eventually, startCluster } from "@holdfast/testkit";
import { expect, test } from "vitest";

const RETENTION_MS = 1_000;

test("periodic compaction removes old versions and keeps the latest ones", async () => {
  await using cluster = await startCluster({
    nodes: 1,
    compaction: { mode: "periodic", retentionMs: RETENTION_MS },
  });
  await using store = await cluster.connect();
  const first = await store.put("key", "first");
  await store.put("key", "second");

  const rejection = await eventually(
    () =>
      store.get("key", { revision: first.revision }).then(
        () => undefined,
        (failure: unknown) => failure,
      ),
    { within: 10_000, what: "a read of the first value fails" },
  );

  expect(rejection).toMatchObject({ code: "COMPACTED" });
  expect(new TextDecoder().decode((await store.get("key"))?.value)).toBe("second");
});
