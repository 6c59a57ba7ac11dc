import { connect } from "node:http2";
import { expect, onTestFinished, test } from "vitest";
import { openEdge } from "../open-edge.ts";

/** A start, and a request with malformed queries, as protobuf messages in gRPC frames. */
const START = framed(
  Buffer.concat([Buffer.from("0a140801", "hex"), Buffer.from("1210", "hex"), Buffer.alloc(16, 7)]),
);
const REQUEST = framed(Buffer.from("120510011a0178", "hex"));
const REQUESTS = 60_000;
/** The number of equal samples after which the value counts as stable. */
const SAME_TIMES = 20;

test("the node stops reading a client that sends malformed requests and reads no replies", async () => {
  const { target, kv } = await openEdge();
  const session = connect(`http://${target}`, { settings: { initialWindowSize: 0 } });
  onTestFinished(() => session.destroy());
  session.on("error", () => undefined);
  const stream = session.request({
    ":method": "POST",
    ":path": "/holdfast.v1.Session/Open",
    "content-type": "application/grpc",
    te: "trailers",
  });
  stream.on("error", () => undefined);

  stream.write(START);
  stream.write(Buffer.alloc(REQUESTS * REQUEST.length, REQUEST));

  // Other calls show that the node has had time to read.
  let sent = 0;
  for (let same = 0; same < SAME_TIMES; same++) {
    await kv("Range", { key: Buffer.from("a") });
    const now = bytesSent();
    if (now !== sent) same = 0;
    sent = now;
  }
  expect(sent).toBeLessThan((REQUESTS * REQUEST.length) / 2);

  function bytesSent(): number {
    return (session.socket as unknown as { readonly bytesWritten: number }).bytesWritten;
  }
}, 60_000);

function framed(message: Buffer): Buffer {
  const prefix = Buffer.alloc(5);
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, message]);
}
