import { fromByteString } from "@holdfast/protocol/runtime";
import { expect, test } from "vitest";
import { type KeySpan, spanOfKey } from "../calls/key-selector.ts";
import { toPut } from "../calls/operations.ts";
import { WriteSet } from "./write-set.ts";

const KEYS = 2000;

/** Counts how often the write set looks at the spans that it was given. */
function counted(span: KeySpan, looks: { count: number }): KeySpan {
  return new Proxy(span, {
    get(target, field: keyof KeySpan) {
      looks.count++;
      return target[field];
    },
  });
}

test.for<[string, (key: string) => KeySpan]>([
  ["key", spanOfKey],
  ["range", (key) => ({ from: `${key}/`, to: `${key}0` })],
])("the deletion of a %s does not look at all earlier writes", ([, spanOf]) => {
  const writes = new WriteSet();
  const looks = { count: 0 };

  for (let at = 0; at < KEYS; at++) {
    writes.put(toPut(fromByteString(`other/${at}`), "", {}));
    writes.delete(counted(spanOf(`k/${at}`), looks));
  }

  expect(writes.operations()).toHaveLength(2 * KEYS);
  expect(looks.count).toBeLessThan(50 * KEYS);
});
