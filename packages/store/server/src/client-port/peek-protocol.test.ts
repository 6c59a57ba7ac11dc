import { type AddressInfo, connect, createServer } from "node:net";
import { expect, test } from "vitest";
import { peekProtocol, protocolOf } from "./peek-protocol.ts";

test.each([
  ["PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", "http2"],
  ["PRI * HTTP/2.0", "http2"],
  ["PRI * HTTP/2", undefined],
  ["P", undefined],
  ["PUT /", "http1"],
  ["POST / HTTP/1.1\r\n", "http1"],
  ["GET /health HTTP/1.1\r\n", "http1"],
  ["GET /version HTTP/1.1\r\n", "http1"],
  ["GET /v", undefined],
  ["GET /v3/watch HTTP/1.1\r\n", "websocket"],
  ["POST /v3/watch HTTP/1.1\r\n", "http1"],
  ["PRI * HTTP/1.1\r\n\r\n", "http1"],
  ["\r\nGET / HTTP/1.1\r\n", "http1"],
  ["GET / HT\r\n", "http1"],
  ["hello\r\n", "unknown"],
  ["\u0016\u0003\u0001", "tls"],
])("%j is %s", (bytes, protocol) => {
  expect(protocolOf(Buffer.from(bytes, "latin1"))).toBe(protocol);
});

test("a client that leaves before its protocol is known causes no socket error", async () => {
  const server = createServer();
  const closed = new Promise((resolve, reject) => {
    server.on("connection", (socket) => {
      socket.on("error", reject);
      peekProtocol(socket, 60_000, (outcome) => {
        socket.on("close", () => resolve(outcome));
        socket.destroy();
      });
    });
  });
  server.listen(0, "127.0.0.1", () => {
    connect((server.address() as AddressInfo).port, "127.0.0.1").end("GET /v");
  });

  await expect(closed).resolves.toBe("closed");
  server.close();
});
