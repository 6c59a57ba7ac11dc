const BATCH_KEYS_MAX = 1024;
const BATCH_BYTES_MAX = 1024 * 1024;

/** Groups a stream of keys into batches that bound the memory of an export or import. */
export async function* batchesOf<Item extends { readonly value: Uint8Array }>(
  items: AsyncIterable<Item>,
  keyOf: (item: Item) => Uint8Array,
): AsyncGenerator<readonly Item[]> {
  const batch: Item[] = [];
  let bytes = 0;
  for await (const item of items) {
    batch.push(item);
    bytes += keyOf(item).length + item.value.length;
    if (batch.length < BATCH_KEYS_MAX && bytes < BATCH_BYTES_MAX) continue;
    yield batch.splice(0);
    bytes = 0;
  }
  if (batch.length > 0) yield batch;
}
