import { createServer } from "node:http";
import { silentLogger } from "@holdfast/base";
import { ALLOW_ALL, ServedMethods } from "@holdfast/grpc-http2";
import { expect, test } from "vitest";
import { SingleReplica } from "../../test/single-replica.ts";
import { WebAccess } from "../http/web-access.ts";
import { gatewayCodec } from "./gateway-codec.ts";
import { GatewayMethods } from "./gateway-methods.ts";
import { gatewaySocketServer } from "./gateway-sockets.ts";

test("the server for WebSockets has the request timeout of the HTTP server", async () => {
  const http = createServer({ requestTimeout: 12_000 });

  const methods = new ServedMethods(ALLOW_ALL);
  const access = new WebAccess(() => new SingleReplica(), silentLogger);
  const sockets = gatewaySocketServer(
    http,
    new GatewayMethods(methods, await gatewayCodec()),
    access,
  );

  expect(sockets.requestTimeout).toBe(12_000);
});
