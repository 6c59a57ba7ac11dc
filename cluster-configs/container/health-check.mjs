// health-check.mjs [PORT...]
// The image's health check. It probes /livez on the metrics port 2381 and on the client port 2379,
// with and without TLS. A node that requires client certificates needs the metrics port.
import * as http from "node:http";
import * as https from "node:https";

const TIMEOUT_MS = 5_000;

/** Resolves with the status, or with the reason why there is none. */
function ask({ get }, port) {
  // The certificate need not name this address, and the request has no secret.
  const options = { host: "127.0.0.1", port, path: "/livez", rejectUnauthorized: false };
  return new Promise((resolve) => {
    get({ ...options, signal: AbortSignal.timeout(TIMEOUT_MS) }, ({ statusCode }) =>
      resolve(statusCode),
    ).on("error", ({ code }) => resolve(code));
  });
}

for (const port of process.argv.length > 2 ? process.argv.slice(2) : [2381, 2379]) {
  for (const [scheme, client] of Object.entries({ https, http })) {
    const response = await ask(client, port);
    process.stdout.write(`${scheme}://127.0.0.1:${port}/livez: ${response}\n`);
    if (typeof response === "number") process.exit(response === 200 ? 0 : 1);
  }
}
process.exit(1);
