import { useReducer } from "preact/hooks";
import { chosenKeyspace, linkToQueues } from "../address.ts";
import { SourceNote } from "../source-note.tsx";
import { useSource } from "../use-source.ts";
import { DeadJobs } from "./dead-jobs.tsx";
import { JobForm } from "./job-form.tsx";
import { listQueues, setPaused } from "./queue-requests.ts";
import { QueueTable } from "./queue-table.tsx";
import { useAction } from "./use-action.tsx";

/** Shows one queue with its dead jobs and its actions. An unused queue has zeros. */
export function QueueDetails({ queue }: { readonly queue: string }) {
  const keyspace = chosenKeyspace();
  const [refreshes, refresh] = useReducer<number, void>((count) => count + 1, 0);
  const source = useSource(
    async (signal) =>
      (await listQueues({ queue }, { keyspace, signal })).queues?.[0] ?? { name: queue },
    [refreshes],
  );
  const state = source.value;
  const { run, outcome } = useAction(refresh);
  const toggle = (): void =>
    run(state?.paused ? "resumed" : "paused", async () => {
      await setPaused(queue, !state?.paused, { keyspace });
      return "";
    });
  return (
    <div class="queue-page">
      <div class="section-head">
        <a href={linkToQueues({ queue: "" })}>Back to the queues</a>
        {state && (
          <button type="button" class="quiet" onClick={toggle}>
            {state.paused ? "Resume" : "Pause"}
          </button>
        )}
      </div>
      {outcome}
      <SourceNote source={source} denied="You do not have permission to read this queue." />
      {state && <QueueTable queues={[state]} />}
      <JobForm queue={queue} refresh={refresh} />
      {state && (
        <DeadJobs
          queue={queue}
          total={Number(state.dead ?? 0)}
          refreshes={refreshes}
          refresh={refresh}
        />
      )}
    </div>
  );
}
