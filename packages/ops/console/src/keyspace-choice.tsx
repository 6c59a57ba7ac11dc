import { address, chosenKeyspace, linkTo } from "./address.ts";
import { cluster } from "./cluster-poller.ts";
import { keyspacesOf } from "./cluster-state.ts";
import { logins } from "./logins.ts";

/** Shows the current page for another keyspace. `kind` is the tab that stays open. */
export function KeyspaceChoice({ kind = "" }: { readonly kind?: string }) {
  const keyspace = chosenKeyspace();
  const known = keyspacesOf(cluster.value).map(({ name }) => name);
  // A user of a named keyspace cannot list the others.
  const entered = logins.value.map((login) => login.keyspace);
  const names = [...new Set(["", ...known, ...entered, keyspace])];
  if (names.length === 1) return null;
  return (
    <label class="keyspace-choice">
      <span class="muted">Keyspace</span>
      <select
        value={keyspace}
        onChange={({ currentTarget }) => {
          location.hash = linkTo(address.value.path, { keyspace: currentTarget.value, kind });
        }}
      >
        {names.map((name) => (
          <option key={name} value={name}>
            {name || "default"}
          </option>
        ))}
      </select>
    </label>
  );
}
