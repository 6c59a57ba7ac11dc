import { linkToData } from "../address.ts";
import { number } from "../format.ts";
import { fromBase64, keyName } from "./bytes.ts";
import { type Lease, leaseName, readLeases } from "./leases.ts";
import { usePolled } from "./use-polled.ts";

const KEYS_SHOWN = 50;

/** Shows the leases with the time that is left, and their keys. */
export function LeaseList() {
  const { answer, failure } = usePolled(() => readLeases(), []);
  if (failure !== "") return <p role="alert">{failure}</p>;
  if (answer === undefined) return null;
  const { leases, total } = answer;
  if (total === 0) return <p class="card empty muted">There are no leases.</p>;
  return (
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
            <tr key={lease.ID}>
              <th scope="row">
                <code>{leaseName(lease.ID)}</code>
              </th>
              <td data-label="Time left">
                <TimeLeft lease={lease} />
              </td>
              <td data-label="Keys" class="wrapping">
                {(lease.keys ?? []).slice(0, KEYS_SHOWN).map((key) => (
                  <a key={key} href={linkToData({ key })}>
                    {keyName(fromBase64(key))}
                  </a>
                ))}
                {(lease.keys ?? []).length === 0 && "–"}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {total > leases.length && (
        <p class="muted empty">
          The first {leases.length} of {number(total)} leases
        </p>
      )}
    </div>
  );
}

/** Shows after how many seconds a lease ends if nobody renews it. */
export function TimeLeft({ lease: { TTL, grantedTTL } }: { readonly lease: Lease }) {
  return (
    <span class="time-left">
      <meter min={0} max={Number(grantedTTL)} value={Number(TTL)} /> {number(Number(TTL))} of{" "}
      {number(Number(grantedTTL))} s
    </span>
  );
}
