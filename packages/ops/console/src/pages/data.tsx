import { useState } from "preact/hooks";
import { address, linkTo, linkToData } from "../address.ts";
import { cluster } from "../cluster-poller.ts";
import { keyspacesOf } from "../cluster-state.ts";
import { bytesOf, fromBase64, keyName, prefixRange, toBase64 } from "../data/bytes.ts";
import { KeyDetails } from "../data/key-details.tsx";
import type { GatewayPair } from "../data/key-history.ts";
import { KeyRow } from "../data/key-row.tsx";
import { KeyTree } from "../data/key-tree.tsx";
import { AS_LAST_SEEN, chosenHasLeader } from "../data/leader.ts";
import { LeaseList } from "../data/lease-list.tsx";
import { LockList } from "../data/lock-list.tsx";
import { whenCreated } from "../data/revision-time.ts";
import { usePolled } from "../data/use-polled.ts";
import { keyCount, number } from "../format.ts";
import { Login } from "../login.tsx";
import { callChosen, chosenKeyspace, lockedKeyspace } from "../requests.ts";

const KEYS_PER_STEP = 100;

const KINDS = [
  { kind: "", title: "Keys" },
  { kind: "leases", title: "Leases" },
  { kind: "locks", title: "Locks" },
] as const;

interface Keys {
  readonly kvs?: readonly GatewayPair[];
  readonly count?: string;
}

export function Data() {
  const { parameters } = address.value;
  const prefix = parameters.get("prefix") ?? "";
  const keyspace = chosenKeyspace();
  const isLocked = lockedKeyspace.value === keyspace;
  const shown = parameters.get("kind") ?? "";
  return (
    <>
      <div class="section-head">
        <h1>Data</h1>
        <KeyspaceChoice keyspace={keyspace} kind={shown} />
        <nav class="choice" aria-label="Data type">
          {KINDS.map(({ kind, title }) => (
            <a
              key={kind}
              href={linkToData({ prefix, kind })}
              aria-current={kind === shown ? "true" : undefined}
            >
              {title}
            </a>
          ))}
        </nav>
      </div>
      {isLocked ? (
        <div class="log-in">
          <Login keyspace={keyspace} />
        </div>
      ) : (
        <Content
          key={keyspace}
          shown={shown}
          prefix={prefix}
          view={parameters.get("view") ?? ""}
          selected={parameters.get("key") ?? ""}
        />
      )}
    </>
  );
}

function KeyspaceChoice({ keyspace, kind }: { readonly keyspace: string; readonly kind: string }) {
  const known = keyspacesOf(cluster.value).map(({ name }) => name);
  const names = [...new Set(["", ...known, keyspace])];
  if (names.length === 1) return null;
  return (
    <label class="keyspace-choice">
      <span class="muted">Keyspace</span>
      <select
        value={keyspace}
        onChange={({ currentTarget }) => {
          location.hash = linkTo("data", { keyspace: currentTarget.value, kind });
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

function Content({
  shown,
  prefix,
  view,
  selected: key,
}: {
  readonly shown: string;
  readonly prefix: string;
  /** `list` shows all keys in order instead of the tree. A search always lists its keys. */
  readonly view: string;
  readonly selected: string;
}) {
  return (
    <>
      {shown === "leases" && <LeaseList />}
      {shown === "locks" && <LockList />}
      {shown === "" && (
        <div class={`data ${key === "" ? "" : "with-details"}`}>
          {prefix === "" && view === "" ? (
            <section class="card keys">
              <Search prefix="" known={[]} />
              <KeyTree selected={key} />
            </section>
          ) : (
            <KeyList key={prefix} prefix={prefix} view={view} selected={key} />
          )}
          {key === "" ? (
            <p class="card empty muted">Select a key to see its value and history.</p>
          ) : (
            <KeyDetails key={key} id={key} close={linkToData({ prefix, view })} />
          )}
        </div>
      )}
    </>
  );
}

/** The keys with a prefix, as they are now. */
function KeyList({
  prefix,
  view,
  selected,
}: Readonly<Record<"prefix" | "view" | "selected", string>>) {
  const [limit, setLimit] = useState(KEYS_PER_STEP);
  const state = cluster.value;
  const keyspace = chosenKeyspace();
  const hasLeader = chosenHasLeader();
  const { answer, failure } = usePolled(
    () =>
      callChosen<Keys>("/v3/kv/range", {
        ...prefixRange(bytesOf(prefix)),
        limit,
        keys_only: true,
        // Without a leader, the node responds with the data that it has.
        serializable: !hasLeader,
      }),
    [prefix, limit, hasLeader],
  );
  const kvs = answer?.kvs ?? [];
  const total = Number(answer?.count ?? 0);
  return (
    <section class="card keys">
      <Search prefix={prefix} known={kvs.map(({ key }) => key)} />
      {failure !== "" && <p role="alert">{failure}</p>}
      {answer !== undefined && (
        <p class="muted count">
          <span>
            {total === 0 ? "No keys" : keyCount(total)}
            {hasLeader ? "" : AS_LAST_SEEN}
          </span>
          <a href={linkToData({})}>Show folders</a>
        </p>
      )}
      <ul>
        {kvs.map(({ key, mod_revision }) => (
          <KeyRow
            key={key}
            href={linkToData({ prefix, view, key })}
            revision={mod_revision}
            isSelected={key === selected}
          >
            <span class="key">{keyName(fromBase64(key))}</span>
            <small>
              {keyspace === ""
                ? whenCreated(Number(mod_revision), state)
                : `revision ${number(Number(mod_revision))}`}
            </small>
          </KeyRow>
        ))}
      </ul>
      {total > kvs.length && (
        <button type="button" class="quiet" onClick={() => setLimit(limit + KEYS_PER_STEP)}>
          Show more
        </button>
      )}
    </section>
  );
}

function Search({
  prefix,
  known,
}: {
  readonly prefix: string;
  /** The keys in the list, as base64. */
  readonly known: readonly string[];
}) {
  const [text, setText] = useState(prefix);
  const typed = toBase64(bytesOf(text));
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    location.hash = linkToData({ prefix: text });
  };
  return (
    <search>
      <form onSubmit={submit}>
        <label class="hidden" for="prefix">
          Key prefix
        </label>
        <input
          id="prefix"
          type="search"
          placeholder="Key prefix, such as orders/"
          value={text}
          onInput={({ currentTarget }) => setText(currentTarget.value)}
        />
        <button type="submit">Search</button>
        {text !== "" && !text.endsWith("/") && !known.includes(typed) && (
          <a class="open" href={linkToData({ prefix, key: typed })}>
            Create “{text}”, or view its history
          </a>
        )}
      </form>
    </search>
  );
}
