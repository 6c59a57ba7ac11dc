import { useMemo, useState } from "preact/hooks";
import { readableValues, type ValueFormat } from "./value-format.ts";

/** Shows a value in the format that the user chooses. */
export function ValueView({ value }: { readonly value: Uint8Array }) {
  const [chosen, choose] = useState<ValueFormat>();
  const readable = useMemo(() => readableValues(value), [value]);
  const shown = readable.find(({ format }) => format === chosen) ?? readable[0];
  return (
    <>
      <fieldset class="choice">
        <legend class="hidden">Format</legend>
        {readable.map(({ format }) => (
          <label key={format}>
            <input
              type="radio"
              name="format"
              checked={format === shown?.format}
              onChange={() => choose(format)}
            />
            {format}
          </label>
        ))}
      </fieldset>
      <pre class="value">{shown?.text}</pre>
    </>
  );
}
