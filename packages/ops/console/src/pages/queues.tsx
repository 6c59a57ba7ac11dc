import { useState } from "preact/hooks";
import { address, chosenKeyspace, linkToQueues } from "../address.ts";
import { number } from "../format.ts";
import { KeyspaceChoice } from "../keyspace-choice.tsx";
import { LoginForm } from "../login-form.tsx";
import { lockedKeyspaces } from "../logins.ts";
import { QueueDetails } from "../queues/queue-details.tsx";
import { listQueues } from "../queues/queue-requests.ts";
import { QueueTable } from "../queues/queue-table.tsx";
import { SourceNote } from "../source-note.tsx";
import { useSource } from "../use-source.ts";

export function Queues() {
  const { parameters } = address.value;
  const [prefix, queue] = [parameters.get("prefix") ?? "", parameters.get("queue") ?? ""];
  const keyspace = chosenKeyspace();
  const isLocked = lockedKeyspaces.value.has(keyspace);
  return (
    <>
      <div class="section-head data-head">
        <h1>Queues</h1>
        <KeyspaceChoice />
      </div>
      {isLocked && <LoginForm key={keyspace} keyspace={keyspace} />}
      {!isLocked && queue === "" && <QueueList key={`${keyspace} ${prefix}`} prefix={prefix} />}
      {!isLocked && queue !== "" && <QueueDetails key={`${keyspace} ${queue}`} queue={queue} />}
    </>
  );
}

function QueueList({ prefix }: { readonly prefix: string }) {
  const keyspace = chosenKeyspace();
  const source = useSource((signal) => listQueues({ prefix }, { keyspace, signal }), []);
  const { queues = [], cursor } = source.value ?? {};
  return (
    <div class="queue-page">
      <Search prefix={prefix} />
      <SourceNote
        source={source}
        denied="You do not have permission to read all these queues. Search for a prefix that your roles cover, or open a queue by its name."
      />
      {queues.length > 0 && <QueueTable queues={queues} />}
      {source.value !== undefined && queues.length === 0 && (
        <p class="card empty muted">
          {prefix === "" ? "There are no queues." : "No queue has this prefix."} To add a job, enter
          the name of its queue above.
        </p>
      )}
      {cursor !== undefined && (
        <p class="muted">
          There are more than these {number(queues.length)} queues. Search for a prefix to see
          others.
        </p>
      )}
    </div>
  );
}

function Search({ prefix }: { readonly prefix: string }) {
  const [text, setText] = useState(prefix);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    location.hash = linkToQueues({ prefix: text });
  };
  return (
    <search class="card keys">
      <form onSubmit={submit}>
        <input
          type="search"
          aria-label="Queue name or prefix"
          placeholder="Queue name or prefix"
          value={text}
          onInput={({ currentTarget }) => setText(currentTarget.value)}
        />
        <button type="submit">Search</button>
        {text !== "" && (
          <a class="open" href={linkToQueues({ queue: text })}>
            Open the queue “{text}”
          </a>
        )}
      </form>
    </search>
  );
}
