import { join } from "node:path";
import { below } from "@holdfast/base";
import { SystemRandom } from "@holdfast/base/node";
import { requestNode } from "@holdfast/client";
import { NodeProcess } from "@holdfast/testkit";
import type { FaultStep } from "../scenario.ts";
import type { TargetNode } from "../target.ts";
import type { Fault } from "./fault.ts";
import { filesOf, flipBytes } from "./flip-bytes.ts";

const FAULTS_MS = 10_000;

/** A step of a scenario, without its choice of nodes. */
type NodeFault = Exclude<FaultStep["do"], "faults"> | Extract<FaultStep, { do: "faults" }>;

/** Returns a fault that affects all `nodes` at once. Its end starts stopped processes again. */
export function nodeFault(step: NodeFault, ...nodes: readonly TargetNode[]): Fault {
  const end = async () => void (await Promise.all(nodes.map((node) => heal(node, step))));
  return {
    what: `${describe(step)} ${nodes.map(({ id }) => id).join(", ")}`,
    begin: async () => {
      try {
        await Promise.all(nodes.map((node) => cause(node, step)));
        return end;
      } catch (error) {
        // The other nodes may have the fault already.
        await end();
        throw error;
      }
    },
  };
}

async function cause(node: TargetNode, step: NodeFault): Promise<void> {
  if (typeof step === "object") {
    await setFaults(node, { ...step.faults, forMs: step.forMs });
    return;
  }
  const local = processOf(node);
  if (step === "pause") local.pause();
  else if (step === "stop") await local.stop();
  else {
    await local.kill();
    if (step === "wipe") await local.wipe();
    if (step === "damage") await corrupt(local);
  }
}

async function heal(node: TargetNode, step: NodeFault): Promise<void> {
  if (typeof step === "object") await setFaults(node, {});
  else if (step === "pause") processOf(node).resume();
  else await processOf(node).start();
}

function processOf(node: TargetNode): NodeProcess {
  if (node instanceof NodeProcess) return node;
  throw new Error(`${node.id} is not running on this machine`);
}

/** Replaces the faults inside a node, which must run with `--enable-faults`. */
async function setFaults(node: TargetNode, faults: object): Promise<void> {
  const body = JSON.stringify(faults);
  const request = { method: "PUT", body, timeoutMs: FAULTS_MS } as const;
  const { status, text } = await requestNode(node.client, "/faults", request);
  if (status === 404)
    throw new Error(`fault injection is disabled on ${node.id}: start it with --enable-faults`);
  if (status !== 200) throw new Error(`${node.id} rejected the faults: ${text}`);
}

/** Flips bytes in a random file of the log or of the applied state. */
async function corrupt(node: NodeProcess): Promise<void> {
  const random = new SystemRandom();
  const files = (await filesOf(node)).filter((path) => /\.(wal|ldb)$/.test(path));
  const path = files[below(random, files.length)];
  if (path === undefined) throw new Error(`${node.id} has no files to corrupt`);
  await flipBytes(join(node.data, path), random);
}

const DONE: Readonly<Record<NodeFault & string, string>> = {
  kill: "killed",
  stop: "stopped",
  pause: "paused",
  wipe: "killed, with its directory deleted,",
  damage: "corrupted a file of",
};

function describe(step: NodeFault): string {
  return typeof step === "object" ? `${settingsOf(step.faults).join(", ")} on` : DONE[step];
}

/** Lists nested settings with their paths, such as `disk.delayMs 500`. */
function settingsOf(faults: object): readonly string[] {
  return Object.entries(faults).flatMap(([name, value]: [string, unknown]) =>
    typeof value === "object" && value !== null
      ? settingsOf(value).map((setting) => `${name}.${setting}`)
      : `${name}${value === true ? "" : ` ${value}`}`,
  );
}
