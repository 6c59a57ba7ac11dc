import { useState } from "preact/hooks";
import { address, chosenKeyspace, linkToData } from "../address.ts";
import { cluster } from "../cluster-poller.ts";
import { bytesOf, fromBase64, isBase64, keyName, prefixRange } from "../data/bytes.ts";
import { KeyDetails } from "../data/key-details.tsx";
import { KeyRow } from "../data/key-row.tsx";
import { KeyTree } from "../data/key-tree.tsx";
import { LeaseList } from "../data/lease-list.tsx";
import { LockList } from "../data/lock-list.tsx";
import { readRange } from "../data/read-range.ts";
import { whenCreated } from "../data/revision-time.ts";
import { useChosen } from "../data/use-chosen.ts";
import { keyCount, number } from "../format.ts";
import { KeyspaceChoice } from "../keyspace-choice.tsx";
import { ListTotal } from "../list-total.tsx";
import { LoginForm } from "../login-form.tsx";
import { lockedKeyspaces } from "../logins.ts";
import { SourceNote } from "../source-note.tsx";

const KEYS_PER_STEP = 100;

const KINDS = [
  { kind: "", title: "Keys" },
  { kind: "leases", title: "Leases" },
  { kind: "locks", title: "Locks" },
] as const;

export function Data() {
  const { parameters } = address.value;
  const prefix = parameters.get("prefix") ?? "";
  const keyspace = chosenKeyspace();
  const isLocked = lockedKeyspaces.value.has(keyspace);
  const shown = KINDS.find(({ kind }) => kind === parameters.get("kind"))?.kind ?? "";
  return (
    <>
      <div class="section-head data-head">
        <h1>Data</h1>
        <KeyspaceChoice kind={shown} />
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
        <LoginForm key={keyspace} keyspace={keyspace} />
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
  const close = linkToData({ prefix, view });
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
          {key === "" && <p class="card empty muted">Select a key to see its value and history.</p>}
          {!isBase64(key) && (
            <p class="card empty" role="alert">
              This link is not valid: its key is not base64. <a href={close}>Show the keys</a>
            </p>
          )}
          {key !== "" && isBase64(key) && <KeyDetails key={key} id={key} close={close} />}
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
  const source = useChosen(
    (options) => readRange({ ...prefixRange(bytesOf(prefix)), limit, keys_only: true }, options),
    [limit],
  );
  const answer = source.value;
  const kvs = answer?.kvs ?? [];
  const total = Number(answer?.count ?? 0);
  return (
    <section class="card keys">
      <Search prefix={prefix} known={kvs.map(({ key }) => key)} />
      <SourceNote source={source} denied="You do not have permission to read all these keys." />
      {answer !== undefined && (
        <p class="muted count">
          <span>{total === 0 ? "No keys" : keyCount(total)}</span>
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
              {(keyspace === "" && whenCreated(Number(mod_revision), state)) ||
                `revision ${number(Number(mod_revision))}`}
            </small>
          </KeyRow>
        ))}
      </ul>
      <ListTotal
        shown={kvs.length}
        total={total}
        noun="keys"
        showMore={() => setLimit(limit + KEYS_PER_STEP)}
      />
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
  const typed = bytesOf(text).toBase64();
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
