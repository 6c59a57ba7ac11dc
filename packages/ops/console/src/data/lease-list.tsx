import { useState } from "preact/hooks";
import { linkToData } from "../address.ts";
import { number } from "../format.ts";
import { ListTotal } from "../list-total.tsx";
import { SourceNote } from "../source-note.tsx";
import { fromBase64, keyName } from "./bytes.ts";
import {
  LEASES_DENIED,
  type Lease,
  leaseName,
  ROWS_MAX,
  ROWS_PER_STEP,
  readLease,
  readLeaseIds,
} from "./leases.ts";
import { useChosen } from "./use-chosen.ts";

const KEYS_PER_STEP = 50;

/** Shows the leases with the time that is left, and their keys. */
export function LeaseList() {
  const [limit, setLimit] = useState(ROWS_PER_STEP);
  const source = useChosen(
    async (options) => {
      const ids = await readLeaseIds(options);
      const leases = await Promise.all(ids.slice(0, limit).map((id) => readLease(id, options)));
      return { leases, total: ids.length };
    },
    [limit],
  );
  const { leases = [], total } = source.value ?? {};
  return (
    <>
      <SourceNote source={source} denied={LEASES_DENIED} />
      {total === 0 && <p class="card empty muted">There are no leases.</p>}
      {leases.length > 0 && (
        <div class="card table">
          <table class="rows">
            <thead>
              <tr>
                <th>Lease</th>
                <th>Time left</th>
                <th>Keys</th>
              </tr>
            </thead>
            <tbody>
              {leases.map((lease) => (
                <LeaseRow key={lease.ID} lease={lease} />
              ))}
            </tbody>
          </table>
          <ListTotal
            shown={leases.length}
            total={total ?? 0}
            noun="leases"
            showMore={limit < ROWS_MAX ? () => setLimit(limit + ROWS_PER_STEP) : undefined}
          />
        </div>
      )}
    </>
  );
}

function LeaseRow({ lease }: { readonly lease: Lease }) {
  const [limit, setLimit] = useState(KEYS_PER_STEP);
  const { ID, keys = [] } = lease;
  return (
    <tr>
      <th scope="row">
        <code>{leaseName(ID)}</code>
      </th>
      <td data-label="Time left">
        <TimeLeft lease={lease} />
      </td>
      <td data-label="Keys" class="wrapping">
        {keys.slice(0, limit).map((key) => (
          <a key={key} href={linkToData({ key })}>
            {keyName(fromBase64(key))}
          </a>
        ))}
        {keys.length === 0 && "–"}
        <ListTotal
          shown={limit}
          total={keys.length}
          noun="keys"
          showMore={() => setLimit(limit + KEYS_PER_STEP)}
        />
      </td>
    </tr>
  );
}

/** Shows after how many seconds a lease ends if nobody renews it. */
export function TimeLeft({ lease: { TTL = "0", grantedTTL = "0" } }: { readonly lease: Lease }) {
  const [left, granted] = [Number(TTL), Number(grantedTTL)];
  if (left < 0) return <span class="time-left">ended</span>;
  return (
    <span class="time-left">
      <meter min={0} max={granted} value={left} /> {number(left)} of {number(granted)} s
    </span>
  );
}
