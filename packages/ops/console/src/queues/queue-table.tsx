import { linkToQueues } from "../address.ts";
import { bytesOf, keyName } from "../data/bytes.ts";
import { age, number } from "../format.ts";
import { COUNTS, type QueueState } from "./queue-requests.ts";

export function QueueTable({ queues }: { readonly queues: readonly QueueState[] }) {
  return (
    <div class="card table">
      <table class="rows queues">
        <thead>
          <tr>
            <th>Queue</th>
            {COUNTS.map(({ title }) => (
              <th key={title} class="number">
                {title}
              </th>
            ))}
            <th class="number">Oldest ready job</th>
          </tr>
        </thead>
        <tbody>
          {queues.map((queue) => (
            <QueueRow key={queue.name} queue={queue} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

function QueueRow({ queue }: { readonly queue: QueueState }) {
  const { name, paused, ready, dead, workers, oldest_age_ms: ageMs = "0" } = queue;
  const needsAttention = { dead: dead !== undefined, workers: ready !== undefined && !workers };
  return (
    <tr>
      <th scope="row">
        <a href={linkToQueues({ queue: name })}>
          <Name text={name} />
        </a>{" "}
        {paused && <span class="role">paused</span>}
      </th>
      {COUNTS.map(({ field, title }) => (
        <td
          key={field}
          data-label={title}
          class={`number ${(field === "dead" || field === "workers") && needsAttention[field] ? "attention" : ""}`}
        >
          {number(Number(queue[field] ?? 0))}
        </td>
      ))}
      <td data-label="Oldest" class="number">
        {ready === undefined ? "–" : age(Number(ageMs))}
      </td>
    </tr>
  );
}

/** Shows a user's name or id. Its writing direction cannot affect the text around it. */
export function Name({ text }: { readonly text: string }) {
  return <bdi class="key">{printable(text)}</bdi>;
}

export function printable(text: string): string {
  return keyName(bytesOf(text));
}
