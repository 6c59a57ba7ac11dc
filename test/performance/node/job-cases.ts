// The cases of job queues in `npm run bench -- node`.
import type { Case } from "./case.ts";

const JOBS = {
  groups: ["jobs"],
  call: "job",
  clients: 4,
  callers: 256,
  keys: 1,
  seconds: 3,
  unit: "jobs/s",
  isNew: true,
  rounds: 5,
} as const;
const PEERS = { ...JOBS, peers: ["bullmq", "jetstream"] } as const;
const TWICE = { targets: { bullmq: { atLeast: 2 } } } as const;
/** BullMQ runs its plain jobs. */
const EQUAL = { ...JOBS, peers: ["bullmq"], targets: { bullmq: { atLeast: 1 } } } as const;
const OTHER = { ...JOBS, groups: ["jobs", "job-shapes"], peers: ["bullmq"] } as const;

export const JOB_CASES: readonly Case[] = [
  { ...PEERS, ...TWICE, name: "job", title: "jobs added and finished" },
  {
    ...PEERS,
    ...TWICE,
    name: "backlog",
    title: "jobs from a backlog of 20,000",
    call: "backlog",
    keys: 20_000,
  },
  { ...EQUAL, name: "job-groups", title: "jobs in 1,000 groups", jobs: { groups: 1000 } },
  { ...EQUAL, name: "job-finish", title: "jobs whose finish writes a key", jobs: { writes: true } },
  {
    ...PEERS,
    name: "job-start",
    title: "one job's start on an idle queue",
    call: "jobStart",
    unit: "ms",
    targets: { bullmq: { atMost: 2 } },
  },
  { ...OTHER, name: "job-large", title: "jobs of 100 KB", valueBytes: 100_000, callers: 64 },
  {
    ...OTHER,
    name: "job-queues",
    title: "jobs in 1,000 queues, each with a worker",
    jobs: { queues: 1000, workers: 1000, concurrency: 1 },
  },
  {
    ...OTHER,
    name: "job-workers",
    title: "jobs for 200 workers",
    jobs: { workers: 200, concurrency: 1 },
  },
  {
    ...OTHER,
    name: "job-single",
    title: "a backlog for one worker that runs one job at a time",
    call: "backlog",
    keys: 5_000,
    jobs: { workers: 1, concurrency: 1 },
  },
  {
    ...JOBS,
    groups: ["jobs", "job-shapes", "embedded"],
    name: "job-embedded",
    title: "jobs in an embedded store",
    isEmbedded: true,
    clients: 1,
  },
  {
    ...JOBS,
    groups: ["jobs"],
    name: "job-deep",
    title: "jobs with 2,000,000 waiting, on nodes of 512 MiB",
    call: "behindBacklog",
    keys: 20_000,
    jobs: { waiting: 2_000_000 },
    memoryMiB: 512,
    twin: { name: "20,000 waiting", jobs: { waiting: 20_000 } },
    targets: { "20,000 waiting": { atLeast: 0.67 } },
  },
];
