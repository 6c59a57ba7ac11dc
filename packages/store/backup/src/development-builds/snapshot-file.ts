import { snapshotFileOf } from "../restored-state.ts";
import { decodeSnapshotFile } from "../snapshot-file/read-snapshot-file.ts";
import { withConvertedState } from "./converted-state.ts";

/**
 * Calls `use` with a snapshot of a development build, as a file in the format of the releases.
 *
 * @throws SnapshotFileCorruptError with `name`
 */
export function withConvertedSnapshot<Result>(
  name: string,
  content: AsyncIterable<Uint8Array>,
  use: (converted: AsyncIterable<Uint8Array>) => Promise<Result>,
): Promise<Result> {
  let cluster = "0";
  return withConvertedState(
    {},
    async (converter, write) => {
      cluster = (await decodeSnapshotFile(name, content, write, converter)).clusterId.toString(16);
    },
    (state) => use(snapshotFileOf(state, { cluster })),
  );
}
