import { connect } from "node:http2";
import { eventually, type NodeProcess, startCluster } from "@holdfast/testkit";
import { expect, onTestFinished, test } from "vitest";
import { framed } from "../support/grpc-call.ts";
import { roles } from "./networked-cluster.ts";

/** Opens a keep-alive stream. Resolves with an array to which its events are added. */
async function keepAlive({ client }: NodeProcess, headers: object) {
  const seen: string[] = [];
  const session = connect(`http://${client}`).once("goaway", () => seen.push("GOAWAY"));
  onTestFinished(() => session.destroy());
  const stream = session.request({
    ":method": "POST",
    ":path": "/etcdserverpb.Lease/LeaseKeepAlive",
    "content-type": "application/grpc",
    ...headers,
  });
  stream.on("data", () => seen.push("response"));
  stream.on("trailers", (trailers) => seen.push(`status ${trailers["grpc-status"]}`));
  const renew = () => stream.write(framed(Buffer.alloc(0)));
  renew();
  await eventually(() => seen.length > 0);
  return { seen, renew };
}

test("a follower's long stall moves the keep-alives of clientv3, and no others", async () => {
  await using cluster = await startCluster();
  const { leader, follower } = await roles(cluster);
  const clientv3 = await keepAlive(follower, { "client-api-version": "3.7" });
  const other = await keepAlive(follower, {});

  follower.pause();
  await leader.untilLogged({ code: "peer-not-connected", peer: follower.id });
  follower.resume();

  await eventually(() => clientv3.seen.length === 3);
  expect(clientv3.seen).toEqual(["response", "GOAWAY", "status 14"]);
  other.renew();
  await eventually(() => other.seen.length > 1);
  expect(other.seen).toEqual(["response", "response"]);
});
