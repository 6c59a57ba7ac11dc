import { connect } from "holdfast";
import type { Cluster } from "holdfast/testing";

const QUIET_CLIENTS = 99;
const NOISY_IN_FLIGHT = 20;

/**
 * Connects the clients `quiet-0` to `quiet-98` and `noisy` to the nodes of a cluster. The quiet
 * ones write in turn. After `makeNoise`, the noisy one adds 20 writes to each of theirs.
 */
export async function oneNoisyAmong100({ endpoints }: Cluster) {
  const open = (clientName: string, at: number) =>
    connect(endpoints[at % endpoints.length], { clientName, discover: false, timeoutMs: 30_000 });
  const noisy = await open("noisy", 0);
  const quiet = await Promise.all(
    Array.from({ length: QUIET_CLIENTS }, (_, at) => open(`quiet-${at}`, at)),
  );
  await Promise.all(quiet.map((client, at) => client.put(`quiet/${at}`, "")));
  let noise = 0;
  let isOver = false;
  const write = async (): Promise<void> => {
    for (let turn = 0; !isOver; turn++) {
      const writers = [quiet[turn % QUIET_CLIENTS], ...Array(noise).fill(noisy)];
      // A busy machine may let requests fail.
      await Promise.allSettled(writers.map((client, at) => client.put(`load/${turn}/${at}`, "")));
    }
  };
  const writing = write();
  return {
    makeNoise: (): void => {
      noise = NOISY_IN_FLIGHT;
    },
    [Symbol.asyncDispose]: async (): Promise<void> => {
      isOver = true;
      await writing;
      await Promise.all([noisy, ...quiet].map((client) => client.close()));
    },
  };
}
