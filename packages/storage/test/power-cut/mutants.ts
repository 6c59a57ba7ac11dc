/** One line of the source and a wrong replacement. */
export interface Mutant {
  /** The file's path in the repository. */
  readonly file: string;
  /** Must occur exactly once. */
  readonly line: string;
  readonly instead: string;
}

/** Loads the package with the wrong line, which `test/support/mutant-plugin.ts` inserts. */
export function storageWith(mutant: Mutant): Promise<typeof import("../../src/index.ts")> {
  const entry = "../../src/index.ts";
  return import(/* @vite-ignore */ `${entry}?mutant=${encodeURIComponent(JSON.stringify(mutant))}`);
}

const SRC = "packages/storage/src";

/**
 * Mutants of the log and of the overlay. Random runs with `seeds` seeds must detect each.
 */
export const MUTANTS: Readonly<Record<string, Mutant & { readonly seeds: number }>> = {
  "the segment number of a frame is not checked": {
    file: `${SRC}/wal/segment-scan.ts`,
    line: "if (header.segmentNumber !== scan.segmentNumber) return undefined;",
    instead: "",
    seeds: 40,
  },
  "a segment's head is written without the vote": {
    file: `${SRC}/wal/wal-codec.ts`,
    line: "putHardState(out, head.hardState);",
    instead: "putHardState(out, { ...head.hardState, vote: undefined });",
    seeds: 10,
  },
  "recovered frames are not synced": {
    file: `${SRC}/wal/recover-log.ts`,
    line: "await this.#segments.at(-1)?.file.sync();",
    instead: "",
    seeds: 20,
  },
  "an incomplete write is not erased": {
    file: `${SRC}/wal/recover-log.ts`,
    line: "await writeZeros(segment.file, { from, to });",
    instead: "void [from, to];",
    seeds: 100,
  },
  "an incomplete frame is reported as corruption": {
    file: `${SRC}/wal/segment-scan.ts`,
    line: "if (scan.sealed || hasAllMarkers(bytes, scan.segmentNumber)) {",
    instead: "if (scan.sealed || !hasAllMarkers(bytes, scan.segmentNumber)) {",
    seeds: 40,
  },
  "a view loses its snapshot when another one closes": {
    file: `${SRC}/overlay/views.ts`,
    line: "if (shared.users > 0) return;",
    instead: "",
    seeds: 20,
  },
  "a view is not registered as a reader": {
    file: `${SRC}/overlay/views.ts`,
    line: "this.openSequences.open(sequence);",
    instead: "",
    seeds: 60,
  },
  "a view gets an old snapshot, which lacks the generation that was just flushed": {
    file: `${SRC}/overlay/views.ts`,
    line: "this.#snapshots.renew();",
    instead: "",
    seeds: 20,
  },
  "a generation leaves the overlay before its batch is complete": {
    file: `${SRC}/overlay/state-store.ts`,
    line: "this.#generations = [this.#active, cut];",
    instead: "this.#generations = [this.#active];",
    seeds: 5,
  },
  "a generation counts as durable before its batch is complete": {
    file: `${SRC}/overlay/state-store.ts`,
    line: "await this.#engine.writeDurably(changes);",
    // Without any `await`, the flush would end before the store records its start, and `flush`
    // would never return.
    instead: "await void this.#engine.writeDurably(changes).catch(() => {});",
    seeds: 5,
  },
};
