import { type ClientRequestArgs, Agent as HttpAgent } from "node:http";
import { Agent as HttpsAgent } from "node:https";
import type { S3ClientConfig } from "@aws-sdk/client-s3";
import { lookUpName } from "@holdfast/base/node";

/** Connections for reads, and as many for writes. Further requests wait. */
const CONNECTIONS_MAX: number = 50;
const CONNECT_MS: number = 10_000;
/** A connection fails if it is silent for this time, in ms. */
const SILENCE_MS: number = 60_000;

/** Returns the settings with which all requests reuse connections, and our host name cache. */
export function connectionPools(): S3ClientConfig {
  const options = { keepAlive: true, maxSockets: CONNECTIONS_MAX, lookup: lookUpName };
  return {
    // Otherwise the SDK sends `Expect: 100-continue` with a body of 2 MiB or more, and
    // @smithy/node-http-handler either opens a new connection for it, or does not await the answer.
    expectContinueHeader: false,
    requestHandler: {
      connectionTimeout: CONNECT_MS,
      socketTimeout: SILENCE_MS,
      httpAgent: withPoolForReads(new HttpAgent(options)),
      httpsAgent: withPoolForReads(new HttpsAgent(options)),
    },
  };
}

/**
 * A merge keeps a download open while it uploads. In one pool, the downloads of many keyspaces
 * could take all connections, and then wait for their uploads. An agent has a pool for each name
 * (`agent.getName` in the documentation of Node.js).
 */
function withPoolForReads(agent: HttpAgent): HttpAgent {
  const nameOf = agent.getName.bind(agent);
  agent.getName = (request?: ClientRequestArgs) =>
    `${nameOf(request)}:${request?.method === "GET" ? "reads" : "writes"}`;
  return agent;
}
