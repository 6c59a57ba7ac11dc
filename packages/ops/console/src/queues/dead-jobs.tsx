import { messageOf } from "@holdfast/base";
import { useMemo, useState } from "preact/hooks";
import { chosenKeyspace } from "../address.ts";
import { fromBase64 } from "../data/bytes.ts";
import { readableValues } from "../data/value-format.ts";
import { moment, number } from "../format.ts";
import { ListTotal } from "../list-total.tsx";
import { SourceNote } from "../source-note.tsx";
import { useKeptFocus } from "../use-kept-focus.ts";
import { useSource } from "../use-source.ts";
import { actOnDeadJobs, type DeadJob, listDeadJobs } from "./queue-requests.ts";
import { Name, printable } from "./queue-table.tsx";
import { PartialFailure, useAction } from "./use-action.tsx";

const JOBS_PER_STEP = 20;
/** A page may have megabytes. It is also read when the number of dead jobs changes. */
const POLL_MS = 10_000;
const DONE = { retry: "retried", delete: "deleted" } as const;

type Act = (action: keyof typeof DONE, id?: string) => void;

export function DeadJobs({
  queue,
  total,
  refreshes,
  refresh,
}: {
  readonly queue: string;
  readonly total: number;
  readonly refreshes: number;
  readonly refresh: () => void;
}) {
  const keyspace = chosenKeyspace();
  const [cursor, setCursor] = useState("");
  const [limit, setLimit] = useState(JOBS_PER_STEP);
  const source = useSource(
    (signal) => listDeadJobs({ queue, cursor }, { keyspace, signal }),
    // A count that changes every second must not cancel a slow read again and again.
    [cursor, refreshes, Math.min(total, limit)],
    { pauseMsAfter: () => POLL_MS },
  );
  const { jobs = [], cursor: next } = source.value ?? {};
  const { run, outcome } = useAction(refresh);
  const place = useKeptFocus("h2");
  const turnTo = (page: string): void => {
    setCursor(page);
    setLimit(JOBS_PER_STEP);
  };
  const act: Act = (action, id) => {
    const which = id === undefined ? "all dead jobs" : `the dead job “${printable(id)}”`;
    const question = `${action === "retry" ? "Retry" : "Delete"} ${which} of “${printable(queue)}”?`;
    if ((action === "delete" || id === undefined) && !confirm(question)) return;
    const choice = id === undefined ? ({ queue, all: true } as const) : { queue, id };
    run(DONE[action], () => sumUp(actOnDeadJobs(action, choice, { keyspace }), DONE[action]));
  };
  return (
    <section ref={place} class="dead-jobs">
      <div class="section-head">
        <h2 tabIndex={-1}>Dead jobs</h2>
        {total > 0 && <Buttons act={act} suffix=" all" />}
      </div>
      {outcome}
      <SourceNote source={source} />
      {total === 0 && <p class="card empty muted">There are no dead jobs.</p>}
      <ul>
        {jobs.slice(0, limit).map((job) => (
          <DeadJobItem key={job.id} job={job} act={act} />
        ))}
      </ul>
      <ListTotal
        shown={Math.min(jobs.length, limit)}
        total={source.value === undefined ? 0 : total}
        noun="dead jobs"
        showMore={limit < jobs.length ? () => setLimit(limit + JOBS_PER_STEP) : undefined}
      />
      <div class="buttons">
        {cursor !== "" && total > 0 && (
          <button type="button" class="quiet" onClick={() => turnTo("")}>
            First page
          </button>
        )}
        {next !== undefined && limit >= jobs.length && (
          <button type="button" class="quiet" onClick={() => turnTo(next)}>
            Next page
          </button>
        )}
      </div>
    </section>
  );
}

async function sumUp(counts: AsyncIterable<number>, done: string): Promise<string> {
  let sum = 0;
  const summary = (): string => `${number(sum)} ${sum === 1 ? "job was" : "jobs were"} ${done}`;
  try {
    for await (const count of counts) sum += count;
  } catch (failure) {
    if (sum === 0) throw failure;
    throw new PartialFailure(`At least ${summary()}, but then: ${messageOf(failure)}.`);
  }
  return sum === 0 ? "There is no such dead job any more." : `${summary()}.`;
}

function DeadJobItem({ job, act }: { readonly job: DeadJob; readonly act: Act }) {
  const { id, group, payload, attempts = 0, error } = job;
  const text = useMemo(() => readableValues(fromBase64(payload))[0]?.text, [payload]);
  return (
    <li class="card">
      <header>
        <h3>
          <Name text={id} />
        </h3>
        <Buttons act={(action) => act(action, id)} suffix="" />
      </header>
      <p class="muted">
        Added at {moment(Number(job.added_at_ms ?? 0))} · died at{" "}
        {moment(Number(job.died_at_ms ?? 0))} after {number(attempts)}{" "}
        {attempts === 1 ? "attempt" : "attempts"}
        {group !== undefined && (
          <>
            {" "}
            · group <Name text={group} />
          </>
        )}
      </p>
      <dl>
        <dt>Error</dt>
        <dd>
          <pre class="value">{error ?? "–"}</pre>
        </dd>
        <dt>Payload</dt>
        <dd>
          <pre class="value">{text}</pre>
        </dd>
      </dl>
    </li>
  );
}

function Buttons({ act, suffix }: { readonly act: Act; readonly suffix: string }) {
  return (
    <div class="buttons">
      <button type="button" class="quiet" onClick={() => act("retry")}>
        Retry{suffix}
      </button>
      <button type="button" class="quiet danger" onClick={() => act("delete")}>
        Delete{suffix}
      </button>
    </div>
  );
}
