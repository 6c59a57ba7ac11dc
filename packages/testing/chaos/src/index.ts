export { chaosList, chaosRun } from "./chaos-command.ts";
export { Experiment } from "./experiment.ts";
export { failoverCommand } from "./failover.ts";
export type { EndFault } from "./faults/fault.ts";
export { filesOf, flipBytes, kindOf } from "./faults/flip-bytes.ts";
export { nodeFault } from "./faults/node-faults.ts";
export { KeyWorkload } from "./load/key-workload.ts";
export { RecordedClient, RecordedEndpoint, recordHistory } from "./load/recorded-clients.ts";
export { Tenants, untilBalanced } from "./load/tenants.ts";
export {
  type Acknowledged,
  type FailedWrite,
  longestGapMs,
  UniqueWrites,
} from "./load/unique-writes.ts";
export { median } from "./percentiles.ts";
export { showFullQuota } from "./practices/isolation.ts";
export { showSpreadLeaders, showSpreadReplicas } from "./practices/spreading.ts";
export { byScenario, CHAPTERS } from "./practices.ts";
export { putLoadCommand } from "./put-load.ts";
export { resilienceCommand } from "./resilience-command.ts";
