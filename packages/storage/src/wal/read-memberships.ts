import type { Files } from "../files.ts";
import { FRAME_HEADER_BYTES } from "./frame.ts";
import { isMembership } from "./recover-log.ts";
import { SectorReader } from "./sectors.ts";
import { segmentNumberOf } from "./segment-files.ts";
import {
  type FrameExpected,
  type ScannedFrame,
  SegmentReader,
  scanSegment,
} from "./segment-scan.ts";
import { decodeSegmentRecord, decodeWrite } from "./wal-codec.ts";

const WINDOW_BYTES = 1024 * 1024;

/**
 * Yields the encoded memberships of the WAL in `directory`, in the order of writing. They include
 * those that were compacted or overwritten later. Unlike a recovery, it changes no file, and reads
 * a segment only when the caller asks for more.
 *
 * @throws LogCorruptError, LogVersionError, InvalidPayloadError, and the errors of `files`
 */
export async function* readMemberships(
  files: Files,
  directory: string,
): AsyncGenerator<Uint8Array> {
  const names = (await files.list(directory)).filter((name) => segmentNumberOf(name) !== undefined);
  let expected: FrameExpected | undefined;
  for (const [at, name] of names.sort().entries()) {
    const file = await files.open(`${directory}/${name}`, { create: false, durableWrites: false });
    try {
      const scan = {
        file: file.name,
        size: await file.size(),
        segmentNumber: segmentNumberOf(name) ?? 0,
        expected,
        sealed: at < names.length - 1,
      };
      const found: Uint8Array[] = [];
      const end = await scanSegment(new SegmentReader(file, WINDOW_BYTES), scan, (frame) => {
        for (const bytes of membershipsIn(frame)) if (bytes?.length) found.push(bytes);
      });
      expected = end.expected;
      yield* found;
    } finally {
      await file.close();
    }
  }
}

function* membershipsIn({ header, bytes }: ScannedFrame): Generator<Uint8Array | undefined> {
  const input = new SectorReader(bytes, FRAME_HEADER_BYTES, header.payloadBytes);
  if (header.kind === "segment")
    return yield* decodeSegmentRecord(input).groups.map(({ head }) => head.membership);
  while (input.left > 0) {
    const { initialize, reset, compact, entries = [] } = decodeWrite(input, isMembership);
    yield* [initialize, reset, compact].map((part) => part?.membership);
    yield* entries.filter(isMembership).map(({ payload }) => payload);
  }
}
