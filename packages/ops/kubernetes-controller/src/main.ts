import { createServer } from "node:http";
import { RepeatedTask } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import { Controller } from "./controller.ts";

const PROBE_PORT = 2382;

const [name, declaration] = process.argv.slice(2);
if (name === undefined || declaration === undefined) {
  process.stderr.write(
    "usage: holdfast-controller STATEFULSET DECLARATION\nThe Helm chart runs this program: see docs/guides/helm.md\n",
  );
  process.exit(1);
}
const controller = new Controller(name, declaration);
createServer((_request, response) => {
  response.writeHead(controller.isComplete ? 200 : 503).end();
}).listen({ port: PROBE_PORT, exclusive: true });
// PID 1 ignores signals that have no handler.
process.on("SIGTERM", () => process.exit(0));
new RepeatedTask(new SystemClock(), () => controller.round()).wake();
