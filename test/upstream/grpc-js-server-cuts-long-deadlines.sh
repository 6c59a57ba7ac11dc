#!/usr/bin/env bash
# @grpc/grpc-js 1.14.7: a server computes a call's deadline in 32 bits, so long deadlines become short ones.
#
# The server keeps `timeout | 0` milliseconds of the `grpc-timeout` header. From 24.9 days on the number wraps: a deadline
# of 30 days has passed when the call arrives, one of 50 days ends after 7 hours, and one of 365 days after 17 days. The
# handler runs all the same, so the client sees DEADLINE_EXCEEDED for a write that takes effect. etcd's Go client
# sends such deadlines for `etcdctl --command-timeout=720h`, and repeats the call.
#
# Seen on Node 26.15:
#   24 days: the server keeps 24.00 days, the client gets its answer
#   30 days: the server keeps -19.71 days, the client gets DEADLINE_EXCEEDED, the handler ran
#   50 days: the server keeps 0.29 days, the client gets its answer
#   365 days: the server keeps 17.03 days, the client gets its answer
source "$(dirname "$0")/setup.bash"
install_packages @grpc/grpc-js
cat >check.mjs <<'JS'
import grpc from "@grpc/grpc-js";

const DAY_MS = 86_400_000;
const same = (bytes) => bytes;
const path = "/test.Test/Call";
const server = new grpc.Server();
let kept;
server.addService(
  { call: { path, requestStream: false, responseStream: false, requestSerialize: same, requestDeserialize: same, responseSerialize: same, responseDeserialize: same } },
  {
    call(call, answer) {
      kept = (call.getDeadline() - Date.now()) / DAY_MS;
      setTimeout(() => answer(null, Buffer.from("answer")), 100);
    },
  },
);
const port = await new Promise((resolve, reject) =>
  server.bindAsync("127.0.0.1:0", grpc.ServerCredentials.createInsecure(), (error, bound) => (error ? reject(error) : resolve(bound))),
);
const client = new grpc.Client(`127.0.0.1:${port}`, grpc.credentials.createInsecure());
const expected = new Map([[24, 24], [30, -19.71], [50, 0.29], [365, 17.03]]);
let isAsDescribed = true;
for (const [days, keeps] of expected) {
  kept = undefined;
  const code = await new Promise((resolve) =>
    client.makeUnaryRequest(path, same, same, Buffer.from("x"), { deadline: Date.now() + days * DAY_MS }, (error) => resolve(error?.code ?? grpc.status.OK)),
  );
  const ran = kept === undefined ? "the handler did not run" : "the handler ran";
  const outcome = code === grpc.status.OK ? "the client gets its answer" : `the client gets ${grpc.status[code]}, ${ran}`;
  console.log(`${days} days: the server keeps ${kept?.toFixed(2)} days, ${outcome}`);
  isAsDescribed &&= kept !== undefined && Math.abs(kept - keeps) < 0.05 && (code === grpc.status.OK) === keeps > 0;
}
client.close();
server.forceShutdown();
process.exit(isAsDescribed ? 0 : 1);
JS
node check.mjs
