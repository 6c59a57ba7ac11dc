export { Cluster, type ClusterOptions, type NodeOrId, startCluster } from "./cluster.ts";
export { eventually } from "./eventually.ts";
export { freePorts } from "./free-ports.ts";
export { type ModuleFolder, readGoModule } from "./go-module.ts";
export { LOOPBACK_HOST, type LogLine, type NodeHost, NodeProcess } from "./node-process.ts";
export { reportFigure } from "./report-figure.ts";
export { hasS3Server, type S3Server, startS3Server } from "./s3-server.ts";
export { type Launch, STARTS_WITHIN_MS, Subprocess } from "./subprocess.ts";
export { type TemporaryDirectory, temporaryDirectory } from "./temporary-directory.ts";
