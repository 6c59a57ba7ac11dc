import { parseArgs } from "node:util";
import { KINDS, MAIN_KINDS } from "./misbehaviours.ts";
import { GROWTH_MIB_MAX, ObservedNode, P99_MS_MAX, problemsOf } from "./observed-node.ts";

const USAGE = `npm run hostile -- [--seconds N] [--kind NAME] [--each] [--without-auth] [--tls] [--command PATH]

Runs one misbehaving connection of each kind against a new node, all at once, while a bystander puts and gets.
Ends with status 1 if the node's resident memory grows by ${GROWTH_MIB_MAX} MiB, or the bystander's p99 reaches ${P99_MS_MAX} ms.
Needs Linux and the built command (npm run build).

  --seconds N     duration (default 20)
  --kind NAME     a kind, or "all"; may be repeated (default: the first ${Object.keys(MAIN_KINDS).length})
  --each          one kind at a time, each against a new node
  --without-auth  leaves authentication off
  --tls           the client port uses TLS
  --command PATH  the holdfast.mjs of another build

Kinds:
  ${Object.keys(KINDS).join("\n  ")}
`;

/** Runs `npm run hostile`. Resolves with the exit status. */
export async function main(args: readonly string[]): Promise<number> {
  const flag = { type: "boolean", default: false } as const;
  const { values: given } = parseArgs({
    args: [...args],
    options: {
      seconds: { type: "string", default: "20" },
      kind: { type: "string", multiple: true, default: Object.keys(MAIN_KINDS) },
      command: { type: "string" },
      each: flag,
      "without-auth": flag,
      tls: flag,
      help: flag,
    },
  });
  const names = given.kind.includes("all") ? Object.keys(KINDS) : given.kind;
  const forMs = Number(given.seconds) * 1000;
  if (given.help || !(forMs > 0) || !names.every((name) => name in KINDS)) {
    process.stdout.write(USAGE);
    return given.help ? 0 : 64;
  }
  const setup = { hasAuth: !given["without-auth"], hasTls: given.tls, command: given.command };
  let status = 0;
  for (const run of given.each ? names.map((name) => [name]) : [names]) {
    await using node = await ObservedNode.start(setup);
    const harm = await node.endure(
      run.flatMap((name) => KINDS[name] ?? []),
      forMs,
    );
    process.stdout.write(
      `${run.join(", ")}: memory +${harm.growthMiB.toFixed(1)} MiB, bystander's p99 ${harm.p99Ms.toFixed(1)} ms (${harm.requests} requests)\n`,
    );
    for (const problem of problemsOf(harm)) {
      process.stdout.write(`  FAILED: ${problem}\n`);
      status = 1;
    }
  }
  return status;
}
