import type { ClusterEvent } from "@holdfast/health";
import { timeOfDay } from "./format.ts";

export function EventRows({ events }: { readonly events: readonly ClusterEvent[] }) {
  return (
    <ol class="card events">
      {events.map(({ node, number: id, time, severity, text }) => (
        <li key={`${node} ${id}`} class={severity}>
          <time dateTime={time}>{timeOfDay(Date.parse(time))}</time>
          <b>{node}</b>
          <span>{text}</span>
        </li>
      ))}
    </ol>
  );
}
