import { messageOf } from "@holdfast/base";
import { EXIT } from "../exit-codes.ts";
import { endpointsOf, type GivenGlobals, timeoutOf } from "../global-options.ts";
import { type HashAnswer, hashVerdict } from "../hash/hash-verdict.ts";
import { hashJson } from "../output/etcd-json.ts";
import { table } from "../output/table.ts";
import { type Terminal, write } from "../terminal.ts";
import { foreignAddresses, memberAddresses, throwIfKeyspaceRefused } from "../with-client.ts";

const HEAD: readonly string[] = ["ENDPOINT", "HASH", "REVISION", "COMPACT REVISION", "PROBLEMS"];

/**
 * Compares the data of all nodes. Each node hashes it up to the newest revision that all of them
 * have.
 *
 * @returns the exit status: 3 if two nodes differ, 4 if not all nodes could be compared
 */
export async function hash(terminal: Terminal, options: GivenGlobals): Promise<number> {
  const timeoutMs = timeoutOf(options);
  const given = endpointsOf(options, terminal);
  const endpoints = (await memberAddresses(given, timeoutMs)) ?? given;
  const foreign = await foreignAddresses(given, endpoints);
  const latest = await Promise.all(
    endpoints.map((endpoint) => {
      const reason = foreign.get(endpoint);
      return reason === undefined
        ? hashOf(endpoint, 0, timeoutMs)
        : { kind: "down" as const, endpoint, reason };
    }),
  );
  const common = commonRevision(latest);
  const answers = await Promise.all(latest.map((answer) => atRevision(answer, common, timeoutMs)));
  const verdict = hashVerdict(answers);

  const { colours } = terminal;
  const colour = { agree: colours.green, unclear: colours.yellow, differ: colours.red };
  const text =
    options.output === "json"
      ? `${JSON.stringify(answers.map(hashJson))}\n`
      : `${colour[verdict.state](verdict.sentence)}\n\n${table(terminal, HEAD, answers.map(row))}`;
  await write(terminal.out, text);
  return { agree: EXIT.ok, unclear: EXIT.unavailable, differ: EXIT.conflict }[verdict.state];
}

function commonRevision(answers: readonly HashAnswer[]): number {
  return Math.min(
    ...answers.map((answer) => (answer.kind === "up" ? answer.revision : Number.POSITIVE_INFINITY)),
  );
}

/** Returns `answer` if it has the hash at `revision`; otherwise requests that hash. */
function atRevision(
  answer: HashAnswer,
  revision: number,
  timeoutMs: number,
): HashAnswer | Promise<HashAnswer> {
  if (answer.kind === "down" || answer.revision === revision) return answer;
  return hashOf(answer.endpoint, revision, timeoutMs);
}

async function hashOf(endpoint: string, revision: number, timeoutMs: number): Promise<HashAnswer> {
  const { EtcdEndpoint } = await import("@holdfast/client");
  using node = new EtcdEndpoint(endpoint);
  try {
    return { kind: "up", endpoint, ...(await node.hashKv(revision, { timeoutMs })) };
  } catch (failure) {
    throwIfKeyspaceRefused(failure);
    return { kind: "down", endpoint, reason: messageOf(failure) };
  }
}

function row(answer: HashAnswer): readonly string[] {
  if (answer.kind === "down") {
    return [answer.endpoint, "-", "-", "-", answer.reason.split("\n")[0] ?? ""];
  }
  const { endpoint, revision, compactRevision } = answer;
  const compacted = compactRevision < 0 ? "-" : String(compactRevision);
  return [endpoint, answer.hash.toString(16).padStart(8, "0"), String(revision), compacted, ""];
}
