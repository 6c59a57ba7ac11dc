import { useEffect, useRef, useState } from "preact/hooks";
import { address, linkTo } from "../address.ts";
import { cluster } from "../cluster-poller.ts";
import { bestReport } from "../cluster-state.ts";
import { bytesOf, fromBase64, keyName, prefixRange, toBase64 } from "../data/bytes.ts";
import { KeyDetails } from "../data/key-details.tsx";
import type { GatewayPair } from "../data/key-history.ts";
import { LeaseList } from "../data/lease-list.tsx";
import { LockList } from "../data/lock-list.tsx";
import { whenCreated } from "../data/revision-time.ts";
import { usePolled } from "../data/use-polled.ts";
import { number } from "../format.ts";
import { useValue } from "../observable.ts";
import { call } from "../requests.ts";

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
  const { parameters } = useValue(address);
  const prefix = parameters.get("prefix") ?? "";
  const key = parameters.get("key") ?? "";
  const shown = parameters.get("kind") ?? "";
  return (
    <>
      <div class="section-head">
        <h1>Data</h1>
        <nav class="choice" aria-label="Kind of data">
          {KINDS.map(({ kind, title }) => (
            <a
              key={kind}
              href={linkTo("data", { prefix, kind })}
              aria-current={kind === shown ? "true" : undefined}
            >
              {title}
            </a>
          ))}
        </nav>
      </div>
      {shown === "leases" && <LeaseList />}
      {shown === "locks" && <LockList />}
      {shown === "" && (
        <div class={`data ${key === "" ? "" : "with-details"}`}>
          <KeyList key={prefix} prefix={prefix} selected={key} />
          {key === "" ? (
            <p class="card empty muted">Choose a key to see its value and its history.</p>
          ) : (
            <KeyDetails key={key} id={key} close={linkTo("data", { prefix })} />
          )}
        </div>
      )}
    </>
  );
}

/** The keys with a prefix, as they are now. */
function KeyList({ prefix, selected }: { readonly prefix: string; readonly selected: string }) {
  const [limit, setLimit] = useState(KEYS_PER_STEP);
  const state = useValue(cluster);
  const hasLeader = (bestReport(state)?.leaderId ?? 0) !== 0;
  const { answer, failure } = usePolled(
    () =>
      call<Keys>("/v3/kv/range", {
        ...prefixRange(bytesOf(prefix)),
        limit,
        keys_only: true,
        // Without a leader, the node answers with the data that it has.
        serializable: !hasLeader,
      }),
    [prefix, limit, hasLeader],
  );
  const lastOpened = useRef<HTMLAnchorElement>(null);
  useEffect(() => {
    // "Close" has disappeared with the details.
    if (selected === "" && document.activeElement === document.body) lastOpened.current?.focus();
  }, [selected]);
  const kvs = answer?.kvs ?? [];
  const total = Number(answer?.count ?? 0);
  return (
    <section class="card keys">
      <Search prefix={prefix} known={kvs.map(({ key }) => key)} />
      {failure !== "" && <p role="alert">{failure}</p>}
      {answer !== undefined && (
        <p class="muted count">
          {total === 0 ? "No keys" : `${number(total)} ${total === 1 ? "key" : "keys"}`}
          {hasLeader ? "" : ", as this node knew them before it lost the leader"}
        </p>
      )}
      <ul>
        {kvs.map(({ key, mod_revision }) => (
          <li key={key}>
            {/* A new element flashes. The link stays, because it may have the focus. */}
            <div key={mod_revision} class="flash" />
            <a
              ref={(link) => {
                if (link !== null && key === selected) lastOpened.current = link;
              }}
              href={linkTo("data", { prefix, key })}
              aria-current={key === selected ? "true" : undefined}
            >
              <span class="key">{keyName(fromBase64(key))}</span>
              <small>{whenCreated(Number(mod_revision), state)}</small>
            </a>
          </li>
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
    location.hash = linkTo("data", { prefix: text });
  };
  return (
    <search>
      <form onSubmit={submit}>
        <label class="hidden" for="prefix">
          Beginning of the key
        </label>
        <input
          id="prefix"
          type="search"
          placeholder="Beginning of the key, such as orders/"
          value={text}
          onInput={({ currentTarget }) => setText(currentTarget.value)}
        />
        <button type="submit">Search</button>
        {text !== "" && !text.endsWith("/") && !known.includes(typed) && (
          <a class="open" href={linkTo("data", { prefix, key: typed })}>
            Create “{text}”, or see its past
          </a>
        )}
      </form>
    </search>
  );
}
