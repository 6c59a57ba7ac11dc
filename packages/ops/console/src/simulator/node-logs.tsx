import type { SimulatedNode } from "./simulated-node.ts";
import type { Simulation } from "./simulation.ts";

const SHOWN_ENTRIES = 12;
const TERM_COLOURS = 6;

/** The end of the log on each disk, with the same index below each other. */
export function NodeLogs({ simulation }: { readonly simulation: Simulation }) {
  const last = Math.max(...simulation.nodes.map(({ disk }) => disk.length));
  const first = Math.max(1, last - SHOWN_ENTRIES + 1);
  const indexes = Array.from({ length: SHOWN_ENTRIES }, (_, at) => first + at);
  return (
    <div class="card logs">
      <h2>The log on each disk</h2>
      <p>
        A number is the term of the leader that created the entry. Filled entries are committed.
      </p>
      <table>
        <thead>
          <tr>
            <th scope="col">node</th>
            <th scope="col">
              entries {first}–{Math.max(last, first + SHOWN_ENTRIES - 1)}
            </th>
            <th scope="col">length</th>
            <th scope="col">commit</th>
          </tr>
        </thead>
        <tbody>
          {simulation.nodes.map((node) => (
            <LogRow key={node.id} node={node} indexes={indexes} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

function LogRow(props: { readonly node: SimulatedNode; readonly indexes: readonly number[] }) {
  const { node, indexes } = props;
  const { status, disk } = node;
  const commit = status?.commit ?? node.durableCommit;
  return (
    <tr class={`is-${status?.role ?? "off"}`}>
      <th scope="row">{`n${node.id}`}</th>
      <td>
        <span class="entries">
          {indexes.map((index) => {
            const term = disk[index - 1]?.term;
            if (term === undefined) return <i key={index} class="entry is-missing" />;
            const state = index <= commit ? "is-committed" : "is-open";
            return (
              <i key={index} class={`entry ${state} term-${term % TERM_COLOURS}`}>
                {term}
              </i>
            );
          })}
        </span>
      </td>
      <td>{disk.length}</td>
      <td>{commit}</td>
    </tr>
  );
}
