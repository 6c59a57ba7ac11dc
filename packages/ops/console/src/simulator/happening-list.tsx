import { ListTotal } from "../list-total.tsx";
import type { SimulatorEvent } from "./describe.ts";

const SHOWN = 40;

const REASONS: Readonly<Record<SimulatorEvent["kind"], string>> = {
  action: "",
  leader: "Three of five votes are a majority, so no other node can win the same term.",
  election: "Every follower waits a random time for the leader's next heartbeat.",
  follower: "",
  writes: "",
};

/** What has happened, the latest first. */
export function HappeningList(props: { readonly happenings: readonly SimulatorEvent[] }) {
  const latest = props.happenings.slice(-SHOWN).reverse();
  return (
    <div class="card happenings">
      <h2>What happens</h2>
      <ol>
        {latest.map(({ at, kind, text }, place) => (
          <li key={`${props.happenings.length - place}`} class={`is-${kind}`}>
            <time>{`${(at / 1000).toFixed(2)} s`}</time>
            <span>
              {text}
              {place === 0 && REASONS[kind] !== "" && <small>{REASONS[kind]}</small>}
            </span>
          </li>
        ))}
      </ol>
      <ListTotal shown={latest.length} total={props.happenings.length} noun="events" />
    </div>
  );
}
