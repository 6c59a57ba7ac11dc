import { Readable } from "node:stream";
import { crc32 } from "node:zlib";
import { assert, below } from "@holdfast/base";
import { type FuzzTarget, mutateBytes, pick, scenarioTarget } from "@holdfast/base/fuzz";
import { SystemEventLoop } from "@holdfast/base/node";
import { MemoryEngine, SnapshotReader } from "@holdfast/storage";
import { decodeBlocks, encodeBlock } from "../../src/archive/archive-blocks.ts";
import { hex32, nameOf, objectOf } from "../../src/archive/archive-objects.ts";
import { decodeRecord } from "../../src/archive/archive-records.ts";
import { History } from "../../src/archive/history.ts";
import { decodeIndex } from "../../src/snapshot-file/cluster-snapshot.ts";
import { decodeSnapshotFile } from "../../src/snapshot-file/read-snapshot-file.ts";
import { snapshotFileBytes } from "../../src/snapshot-file/snapshot-bytes.ts";
import { SnapshotFileCorruptError } from "../../src/snapshot-file/snapshot-format.ts";
import { DEVELOPMENT_BUILDS_TARGET } from "./development-builds.fuzz.ts";
import { ETCD_FILE_TARGET } from "./etcd-file.fuzz.ts";

const ENTRY = { index: 4, term: 1, kind: "commands", payload: Uint8Array.of(1, 2, 3) } as const;
const BLOCK = encodeBlock({ since: 1, time: 2, revision: 3, entries: [ENTRY, ENTRY] });

const INDEX = JSON.stringify({
  keyspaces: [{ name: "a", replicas: 3, id: "1f" }],
  absent: [{ name: "b", replicas: 3, users: ["c"], reason: "dropped" }],
  parts: [{ keyspace: "a", bytes: 2 }],
});

/** Rejects unless the decoder accepts its input or reports corruption. */
function isAccepted(decoding: Promise<unknown>): Promise<boolean> {
  return decoding.then(
    () => true,
    (failure: unknown) =>
      failure instanceof SnapshotFileCorruptError ? false : Promise.reject(failure),
  );
}

async function* inPieces(bytes: Uint8Array, size: number): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

async function snapshotFile(valueBytes: number): Promise<Buffer> {
  const engine = new MemoryEngine();
  await engine.writeDurably([{ key: "k", value: new Uint8Array(valueBytes) }]);
  const reader = new SnapshotReader({
    snapshot: engine.snapshot(),
    eventLoop: new SystemEventLoop(),
  });
  const facts = {
    appliedIndex: 1,
    appliedTerm: 1,
    revision: 1,
    compactRevision: -1,
    rollingHash: 0,
    approximateBytes: 0,
  };
  const snapshot = { ...facts, next: () => reader.next(), close: () => reader.close() };
  return Buffer.concat(
    await Readable.from(snapshotFileBytes(snapshot, { clusterId: 1, memberId: 1 })).toArray(),
  );
}

export const BACKUP_TARGETS: readonly FuzzTarget[] = [
  DEVELOPMENT_BUILDS_TARGET,
  ETCD_FILE_TARGET,
  {
    name: "backup-blocks",
    inputCount: 1_000,
    make: (random) => mutateBytes(random, [BLOCK]),
    async check(input) {
      const block = Buffer.concat([input], Math.max(16, input.length));
      // With the right length and checksum, the input reaches the decoder of the entries.
      block.writeUInt32BE(block.length, 8);
      block.writeUInt32BE(crc32(block.subarray(16), crc32(block.subarray(0, 12))), 12);
      await isAccepted(Readable.from(decodeBlocks("name", inPieces(block, 50))).toArray());
    },
  },
  {
    name: "backup-records",
    inputCount: 500,
    make: (random) => mutateBytes(random, [Buffer.from('{"clusterName":"a","time":1}')]),
    async check(json) {
      const record = Buffer.concat([Buffer.from(`${hex32(crc32(json))} `), json]);
      await isAccepted(decodeRecord("name", inPieces(record, 50)));
    },
  },
  {
    name: "backup-indexes",
    inputCount: 500,
    make: (random) => mutateBytes(random, [Buffer.from(INDEX)]),
    async check(json) {
      const end = Buffer.concat([Buffer.from(`${hex32(crc32(json))} `), json, Buffer.alloc(4)]);
      end.writeUInt32BE(end.length - 4, end.length - 4);
      for (const bytes of [end, Buffer.from(json)])
        await isAccepted(decodeIndex("name", bytes, 10 + bytes.length));
    },
  },
  scenarioTarget({
    name: "backup-snapshot-files",
    inputCount: 300,
    async runScenario(random) {
      const whole = await snapshotFile(below(random, 2_000));
      for (const file of [whole, mutateBytes(random, [whole])]) {
        const isRead = await isAccepted(
          decodeSnapshotFile("name", inPieces(file, 1 + below(random, 1_500))),
        );
        assert(isRead === whole.equals(file), "exactly the intact file is accepted");
      }
    },
  }),
  scenarioTarget({
    name: "backup-names",
    inputCount: 500,
    runScenario(random) {
      const objects = Array.from({ length: 12 }, () => {
        const first = 1 + below(random, 12);
        const numbers = { first, last: first + below(random, 4), revision: 1, time: first };
        const hashes = { hashBefore: below(random, 2), hash: below(random, 2) };
        const name = nameOf({
          history: "a.0",
          kind: pick(random, ["snapshots", "log", "recent"] as const),
          ...numbers,
          ...hashes,
        });
        return [name, Buffer.from(mutateBytes(random, [Buffer.from(name)])).toString()].flatMap(
          (each) => objectOf(each) ?? [],
        );
      });
      const history = new History("a.0", objects.flat());
      for (const snapshot of history.all("snapshots")) {
        let end = snapshot.last;
        for (const { first, last } of history.after(end)) {
          assert(first <= end + 1, "the objects after a snapshot leave no gap");
          end = Math.max(end, last);
        }
        assert(end === history.endOf(snapshot).last, "the objects reach the end of the range");
      }
    },
  }),
];
