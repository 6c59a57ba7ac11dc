// What the two Node programs share. ../../libraries.ts describes their arguments and their output.
const PUT_INTERVAL_MS = 200;
export const PUT_TIMEOUT_MS = 5000;
export const LOCK_TTL_SECONDS = 600;

export function describe(error) {
  return [error.message, error.cause?.message].filter(Boolean).join(": ");
}

/**
 * Starts the clients in `args`. `open` resolves with a client's `put`, and with one function for
 * each other work. Such a function gets `report(kind, detail)`, and throws when the work ends.
 */
export async function runClients([ttl, ...clients], open) {
  const run = async (id, endpoints) => {
    const reporter = (work) => (kind, detail) =>
      process.stdout.write(
        `${[Date.now(), id, work, kind, detail].join(" ").replaceAll("\n", " ")}\n`,
      );
    const { put, ...others } = await open(id, endpoints.split(","), Number(ttl));
    for (const [work, start] of Object.entries(others))
      start(reporter(work)).catch((error) => reporter(work)("ended", describe(error)));
    const report = reporter("put");
    const start = performance.now();
    const send = (number) => {
      setTimeout(send, start + (number + 1) * PUT_INTERVAL_MS - performance.now(), number + 1);
      report("sent", number);
      put().then(
        () => report("ok", number),
        (error) => report("error", `${number} ${describe(error)}`),
      );
    };
    send(0);
  };
  await Promise.all(clients.map((client) => run(...client.split("="))));
}
