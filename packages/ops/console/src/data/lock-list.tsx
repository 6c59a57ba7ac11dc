import { useState } from "preact/hooks";
import { linkToData } from "../address.ts";
import { number } from "../format.ts";
import { TimeLeft } from "./lease-list.tsx";
import { leaseName } from "./leases.ts";
import { type Claim, LockReader } from "./lock-reader.ts";
import { usePolled } from "./use-polled.ts";

/** Shows who holds which lock, and who waits for it. */
export function LockList() {
  const [reader] = useState(() => new LockReader());
  const { answer, failure } = usePolled(() => reader.read(), []);
  if (failure !== "") return <p role="alert">{failure}</p>;
  if (answer === undefined) return null;
  const { locks, isComplete } = answer;
  if (locks.length === 0) {
    return (
      <p class="card empty muted">
        {isComplete ? "No locks are held. To try one: " : "Searching the leases for locks…"}
        {isComplete && <code>holdfast lock deploy</code>}
      </p>
    );
  }
  return (
    <div class="card table">
      <table class="rows">
        <thead>
          <tr>
            <th>Lock or election</th>
            <th>Held by</th>
            <th>Remaining TTL</th>
            <th>Waiting, in queue order</th>
          </tr>
        </thead>
        <tbody>
          {locks.map(({ name, holder, holderLease, waiting, waitingCount }) => (
            <tr key={name}>
              <th scope="row" class="key">
                {name}
              </th>
              <td data-label="Held by">
                <Client claim={holder} />
              </td>
              <td data-label="Remaining TTL">
                {holderLease === undefined ? (
                  "never: its key has no lease"
                ) : (
                  <TimeLeft lease={holderLease} />
                )}
              </td>
              <td data-label="Waiting" class="wrapping">
                {waiting.map((claim) => (
                  <Client key={claim.key} claim={claim} />
                ))}
                {waitingCount === 0 && "nobody"}
                {waitingCount > waiting.length &&
                  `and ${number(waitingCount - waiting.length)} more`}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {!isComplete && <p class="muted empty">Searching the leases for more locks…</p>}
    </div>
  );
}

function Client({ claim: { key, lease, value } }: { readonly claim: Claim }) {
  return (
    <a href={linkToData({ key })} title={`lease ${leaseName(lease)}`}>
      {value === "" ? <code>{leaseName(lease)}</code> : value}
    </a>
  );
}
