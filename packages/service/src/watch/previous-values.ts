import type { PublishedRevisions } from "@holdfast/state-machine";

/**
 * Copies the previous values into one buffer, and drops the lists of earlier versions. Both are views of a much larger buffer
 * of the store, which the limits of watches do not count.
 */
export function withOwnPreviousValues(revisions: PublishedRevisions): PublishedRevisions {
  const { events = [] } = revisions;
  if (events.every(({ before }) => before === undefined)) return revisions;
  const bytes = events.reduce((sum, { before }) => sum + (before?.value?.length ?? 0), 0);
  const values = new Uint8Array(bytes);
  let end = 0;
  const copies = events.map((event) => {
    const { before } = event;
    if (before === undefined) return event;
    const value = before.value && values.subarray(end, end + before.value.length);
    value?.set(before.value ?? []);
    end += value?.length ?? 0;
    return { ...event, before: { ...before, value, earlier: undefined } };
  });
  return { ...revisions, events: copies };
}
