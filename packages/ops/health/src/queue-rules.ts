import { countOf, roundedUpTime, shellWord } from "@holdfast/base";
import type { QueueStatus } from "@holdfast/client";
import type { Finding, Observation, QueuesObservation } from "./observation.ts";

/** Of each kind and keyspace, this many queues get their own finding. One more counts the rest. */
const NAMED_QUEUES_MAX = 10;

interface QueueRule {
  readonly code: string;
  /** The affected jobs. */
  jobs(queue: QueueStatus): number;
  /** Such as `dead job`. */
  readonly noun: string;
  readonly circumstance: string;
  cause(queue: QueueStatus): string;
  /** `command` completes the name of a subcommand of `holdfast queue`. */
  next(command: (name: string) => string): string;
}

const RULES: readonly QueueRule[] = [
  {
    code: "queue-no-worker",
    jobs: ({ ready, workers, isPaused }) => (workers > 0 || isPaused ? 0 : ready),
    noun: "ready job",
    circumstance: " and no worker",
    cause: waitText,
    next: (command) =>
      `start a worker, and check that it uses this name and keyspace; if the jobs are obsolete, run ${command("clear")}`,
  },
  {
    code: "queue-paused",
    jobs: ({ ready, isPaused }) => (isPaused ? ready : 0),
    noun: "ready job",
    circumstance: " while paused",
    cause: waitText,
    next: (command) => command("resume"),
  },
  {
    code: "queue-dead-jobs",
    jobs: ({ dead }) => dead,
    noun: "dead job",
    circumstance: "",
    cause: () => "a job is dead after its last attempt, and stays until it is retried or deleted",
    next: (command) => `${command("dead")} shows the errors; then retry or delete the jobs`,
  },
];

export function queueFindings({ queues = [] }: Observation): readonly Finding[] {
  return queues.flatMap((observed): readonly Finding[] => {
    const { keyspace, failure } = observed;
    if (failure === undefined) return RULES.flatMap((rule) => findingsOfRule(rule, observed));
    return [
      {
        code: "queues-unchecked",
        severity: "warning",
        problem: `the queues of keyspace ${keyspace} were not checked`,
        cause: failure,
        next: `run holdfast doctor --keyspace ${keyspace} as a user who may read all its keys`,
      },
    ];
  });
}

function findingsOfRule(rule: QueueRule, { keyspace, queues }: QueuesObservation): Finding[] {
  const { code, jobs, noun, circumstance } = rule;
  const affected = queues.filter((queue) => jobs(queue) > 0).sort((a, b) => jobs(b) - jobs(a));
  const isDefault = keyspace === "default";
  const place = isDefault ? "" : ` in keyspace ${keyspace}`;
  const option = isDefault ? "" : ` --keyspace ${keyspace}`;
  const findings = affected.slice(0, NAMED_QUEUES_MAX).map(
    (queue): Finding => ({
      code,
      severity: "warning",
      problem: `queue ${queue.name}${place} has ${countOf(jobs(queue), noun)}${circumstance}`,
      cause: rule.cause(queue),
      next: rule.next((name) => `holdfast queue ${name}${option} ${argumentOf(queue.name)}`),
      queue: { keyspace, name: queue.name },
    }),
  );
  const rest = affected.length - findings.length;
  if (rest === 0) return findings;
  const subject = rest === 1 ? `1 more queue${place} has` : `${rest} more queues${place} have`;
  return findings.concat({
    code,
    severity: "warning",
    problem: `${subject} ${noun}s${circumstance}`,
    cause: `only the ${NAMED_QUEUES_MAX} with the most jobs are named`,
    next: `holdfast queue list${option}`,
  });
}

function waitText({ oldestAgeMs }: QueueStatus): string {
  return `the next job has waited for ${roundedUpTime(oldestAgeMs / 1000)}`;
}

/** A terminal shows some characters escaped, which would change the meaning of the command. */
function argumentOf(name: string): string {
  if (/['\\\p{C}\u2028\u2029]/u.test(name)) return "NAME";
  if (/^\w[\w./:-]*$/.test(name)) return name;
  return `${name.startsWith("-") ? "-- " : ""}${shellWord(name)}`;
}
