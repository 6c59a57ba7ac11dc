import { useMemo, useState } from "preact/hooks";
import { chosenKeyspace } from "../address.ts";
import { addJob } from "./queue-requests.ts";
import { printable } from "./queue-table.tsx";
import { useAction } from "./use-action.tsx";

const RANDOM_ID_BYTES = 12;
const EMPTY = { json: "", id: "", group: "" };

export function JobForm({
  queue,
  refresh,
}: {
  readonly queue: string;
  readonly refresh: () => void;
}) {
  const [fields, setFields] = useState(EMPTY);
  // One id for each text, so that a second try adds no second job.
  const ownId = useMemo(
    () => crypto.getRandomValues(new Uint8Array(RANDOM_ID_BYTES)).toHex(),
    [fields],
  );
  const action = useAction(refresh);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    action.run("added", async () => {
      const id = fields.id || ownId;
      const isNew = await addJob({ ...fields, queue, id }, { keyspace: chosenKeyspace() });
      if (!isNew && id !== ownId)
        return `No new job: the queue already knows the id “${printable(id)}”.`;
      setFields(EMPTY);
      return `Added the job “${printable(id)}”.`;
    });
  };
  const bind = (name: keyof typeof EMPTY) => ({
    value: fields[name],
    readOnly: action.isBusy,
    spellcheck: false,
    onInput: ({ currentTarget }: { readonly currentTarget: { readonly value: string } }) =>
      setFields({ ...fields, [name]: currentTarget.value }),
  });
  return (
    <details class="card job-form">
      <summary>Add a job</summary>
      <form class="editor" onSubmit={submit}>
        <label>
          Payload as JSON
          <textarea rows={4} required {...bind("json")} />
        </label>
        <div class="fields">
          <label>
            Id (optional)
            <input {...bind("id")} />
          </label>
          <label>
            Group (optional)
            <input {...bind("group")} />
          </label>
        </div>
        <div class="buttons">
          <button type="submit">{action.isBusy ? "Adding…" : "Add"}</button>
        </div>
        {action.outcome}
      </form>
    </details>
  );
}
