export type { NodeStatus } from "@holdfast/replica-host";
export { awaitBootstrap } from "./await-bootstrap.ts";
export { checkFiles } from "./check-files.ts";
export { findPortHolder } from "./client-port/port-holder.ts";
export type { NodeSupervisor } from "./faults/fault-service.ts";
export type { StartOptions } from "./node-server.ts";
export { type RunningNode, runNode } from "./run-node.ts";
export { keepBytecode, raiseHeapGrowth } from "./runtime/v8-flags.ts";
export { pinoLogger } from "./telemetry/pino-logger.ts";
