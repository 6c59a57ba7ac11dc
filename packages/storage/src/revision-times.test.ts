import * as fc from "fast-check";
import { expect, test } from "vitest";
import { MemoryFiles } from "./memory/memory-files.ts";
import { RevisionTimes } from "./revision-times.ts";

test("corruption drops records, but never fabricates one", async () => {
  const records = [1, 2, 3].map((revision) => ({ wallMs: 1e12 + revision, revision }));
  await fc.assert(
    fc.property(fc.nat(100), fc.uint8Array({ maxLength: 20 }), async (offset, bytes) => {
      const files = new MemoryFiles();
      await new RevisionTimes(files).write(records);
      await (await files.open("revision-times", { create: false, durableWrites: false })).writeAt(
        offset,
        bytes,
      );

      const read = await new RevisionTimes(files).read();

      expect(read).not.toEqual([]);
      expect(records).toEqual(expect.arrayContaining([...read]));
    }),
  );
});
