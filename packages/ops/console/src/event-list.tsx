import type { ClusterEvent } from "@holdfast/health";
import { useState } from "preact/hooks";
import { moment } from "./format.ts";
import { ListTotal } from "./list-total.tsx";
import { NOT_FOUND } from "./request-failure.ts";
import { get } from "./requests.ts";
import { SourceNote } from "./source-note.tsx";
import { useSource } from "./use-source.ts";

/** The events that the nodes have recorded, the newest first. */
export function EventList({
  title,
  step,
  kinds = /./,
}: {
  readonly title: string;
  /** The number of events that it shows at first, and that "Show more" adds. */
  readonly step: number;
  readonly kinds?: RegExp;
}) {
  const [limit, setLimit] = useState(step);
  const source = useSource(
    (signal) => get<{ readonly events: readonly ClusterEvent[] }>("/events", { signal }),
    [],
  );
  // Some nodes keep no events.
  if (source.state === "failed" && source.status === NOT_FOUND) return null;
  const events = source.value?.events.filter(({ kind }) => kinds.test(kind)).reverse();
  return (
    <section>
      <h2>{title}</h2>
      <SourceNote source={source} />
      {events && (
        <div class="card">
          <ol class="events">
            {events.slice(0, limit).map(({ node, number: id, time, severity, text }) => (
              <li key={`${node} ${id}`} class={severity}>
                <time dateTime={time}>{moment(Date.parse(time))}</time>
                <b>{node}</b>
                <span>{text}</span>
              </li>
            ))}
          </ol>
          {events.length === 0 && <p class="empty muted">No events are recorded.</p>}
          <ListTotal
            shown={limit}
            total={events.length}
            noun="events"
            showMore={() => setLimit(limit + step)}
          />
        </div>
      )}
    </section>
  );
}
