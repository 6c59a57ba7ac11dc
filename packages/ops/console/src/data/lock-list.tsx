import { useState } from "preact/hooks";
import { linkToData } from "../address.ts";
import { number } from "../format.ts";
import { ListTotal } from "../list-total.tsx";
import { SourceNote } from "../source-note.tsx";
import { TimeLeft } from "./lease-list.tsx";
import { LEASES_DENIED, leaseName, ROWS_MAX, ROWS_PER_STEP } from "./leases.ts";
import {
  type Claim,
  KEYS_SEARCHED,
  LEASES_SEARCHED,
  type LockQueue,
  LockReader,
  type Locks,
} from "./lock-reader.ts";
import { useChosen } from "./use-chosen.ts";

/** Shows who holds which lock, and who waits for it. */
export function LockList() {
  const [reader] = useState(() => new LockReader());
  const [limit, setLimit] = useState(ROWS_PER_STEP);
  const source = useChosen((options) => reader.read(limit, options), [limit]);
  const found = source.value;
  const showMore = limit < ROWS_MAX ? () => setLimit(limit + ROWS_PER_STEP) : undefined;
  return (
    <>
      <SourceNote source={source} denied={LEASES_DENIED} />
      {found && <SearchNote found={found} />}
      {found && found.total > 0 && <LockTable found={found} showMore={showMore} />}
    </>
  );
}

/** Says which locks the list may lack. */
function SearchNote({ found: { total, leaseCount, unsearched } }: { readonly found: Locks }) {
  if (leaseCount > LEASES_SEARCHED) {
    return (
      <p class="muted">
        {number(total)} found.{" "}
        {unsearched > 0
          ? `There may be more: ${number(unsearched)} of ${number(leaseCount)} leases are not searched yet.`
          : `A new lock may be missing: each refresh searches ${LEASES_SEARCHED} of the ${number(leaseCount)} leases.`}
      </p>
    );
  }
  if (total > 0) return null;
  return (
    <p class="card empty muted">
      No locks are held. To try one: <code>holdfast lock deploy</code>
    </p>
  );
}

function LockTable({
  found: { locks, total },
  showMore,
}: {
  readonly found: Locks;
  readonly showMore: (() => void) | undefined;
}) {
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
          {locks.map((lock) => (
            <tr key={lock.name}>
              <th scope="row" class="key">
                {lock.name}
              </th>
              <QueueCells lock={lock} />
            </tr>
          ))}
        </tbody>
      </table>
      <ListTotal shown={locks.length} total={total} noun="locks" showMore={showMore} />
    </div>
  );
}

function QueueCells({ lock }: { readonly lock: LockQueue }) {
  const { holder, holderLease, waiting, waitingCount } = lock;
  if (holder === undefined)
    return <td colSpan={3}>unknown: more than {number(KEYS_SEARCHED)} keys are below this name</td>;
  return (
    <>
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
        {waitingCount > waiting.length && `and ${number(waitingCount - waiting.length)} more`}
      </td>
    </>
  );
}

function Client({ claim: { key, lease, value } }: { readonly claim: Claim }) {
  return (
    <a href={linkToData({ key })} title={`lease ${leaseName(lease)}`}>
      {value === "" ? <code>{leaseName(lease)}</code> : value}
    </a>
  );
}
