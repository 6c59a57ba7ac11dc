import { type NodeProblems, type Problem, type ProblemOf, problemText } from "@holdfast/base";
import type {
  DescribeNodeReply,
  DescribeNodeReply__Output,
} from "./generated/holdfast/v1/DescribeNodeReply.ts";
import type { NodeProblem, NodeProblem__Output } from "./generated/holdfast/v1/NodeProblem.ts";

/** The fields that belong to each code. The others have their default values on the wire. */
const FIELDS: { readonly [Code in Problem["code"]]: readonly (keyof ProblemOf<Code>)[] } = {
  "no-leader": [],
  "awaiting-leader": ["reason"],
  "not-serving": ["reason"],
  "peer-not-serving": ["peer", "reason"],
  rebuilding: ["reason"],
  "write-throttle": ["members"],
  quota: ["stateBytes", "quotaBytes"],
  "disk-full": ["reason"],
  "alarm-nospace": ["memberId"],
  "alarm-corrupt": ["memberId"],
  "quota-exhausted": ["members"],
  "disks-full": ["members"],
  "long-keys": ["members"],
  "raised-by-client": ["members"],
  "data-diverged": ["members"],
  "certificate-expiry": ["port", "ca", "daysLeft"],
  "certificate-unusable": ["port", "reason"],
  "certificate-files-invalid": ["port", "reason"],
  "shared-ca": [],
  "dns-no-record": ["host"],
  "dns-timeout": ["host"],
  "compacted-for-quota": ["keyspace", "revision"],
  "compacted-for-long-keys": ["keyspace", "revision"],
  "compacted-for-disk": ["keyspace", "revision"],
  uncoded: ["text"],
};

/** Returns the fields of a `DescribeNodeReply` that report problems. */
export function encodeNodeProblems(node: NodeProblems): DescribeNodeReply {
  const { putsRejection } = node;
  return {
    coded: {
      problems: node.problems.map(encodeProblem),
      warnings: node.warnings.map(encodeProblem),
      restart_problems: node.restartProblems.map(encodeProblem),
      puts_rejection: putsRejection === undefined ? null : encodeProblem(putsRejection),
      forced_compactions: node.forcedCompactions.map(encodeProblem),
      healing_paused: node.isHealingPaused,
    },
  };
}

/** The fields of a `DescribeNodeReply` that report problems. */
export type WireNodeProblems = Pick<DescribeNodeReply__Output, "coded">;

export function decodeNodeProblems({ coded }: WireNodeProblems): NodeProblems {
  return {
    problems: coded?.problems.map(decodeProblem) ?? [],
    warnings: coded?.warnings.map(decodeProblem) ?? [],
    restartProblems: coded?.restart_problems.map(decodeProblem) ?? [],
    putsRejection: coded?.puts_rejection ? decodeProblem(coded.puts_rejection) : undefined,
    forcedCompactions: coded?.forced_compactions.map(decodeProblem) ?? [],
    isHealingPaused: coded?.healing_paused ?? false,
  };
}

function encodeProblem(problem: Problem): NodeProblem {
  const fields = Object.entries(problem).map(([name, value]) => [wireName(name), value]);
  return { ...Object.fromEntries(fields), text: problemText(problem) };
}

function decodeProblem(wire: NodeProblem__Output): Problem {
  if (!Object.hasOwn(FIELDS, wire.code)) return { code: "uncoded", text: wire.text };
  const values: Readonly<Record<string, unknown>> = {
    ...wire,
    state_bytes: Number(wire.state_bytes),
    quota_bytes: Number(wire.quota_bytes),
    revision: Number(wire.revision),
  };
  const names = ["code", ...FIELDS[wire.code as Problem["code"]]];
  return Object.fromEntries(names.map((name) => [name, values[wireName(name)]])) as Problem;
}

/** `stateBytes` becomes `state_bytes`. */
function wireName(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}
