#!/usr/bin/env bash
# @grpc/grpc-js 1.14.7 on Node.js 26.15.1: a client cannot connect to an IP address with TLS.
#
# grpc-js passes the address as the server name, which this version of Node.js rejects. The certificate is valid for the
# address. The same call works with another server name.
#
# Seen:
#   by address: No connection established. [...] Setting the TLS ServerName to an IP address is not permitted.
#   with a server name: OK
#
# Needs openssl.
source "$(dirname "$0")/setup.bash"
install_packages @grpc/grpc-js
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=server -keyout key.pem -out cert.pem \
  -addext subjectAltName=IP:127.0.0.1,DNS:server 2>/dev/null
cat >check.mjs <<'JS'
import { readFileSync } from "node:fs";
import grpc from "@grpc/grpc-js";

const [cert_chain, private_key] = ["cert.pem", "key.pem"].map((name) => readFileSync(name));
const same = (bytes) => bytes;
const server = new grpc.Server();
server.register("/Echo/Echo", (call, answer) => answer(null, call.request), same, same, "unary");
const secure = grpc.ServerCredentials.createSsl(null, [{ cert_chain, private_key }]);
const port = await new Promise((resolve) => server.bindAsync("127.0.0.1:0", secure, (_, bound) => resolve(bound)));
const call = (options) =>
  new Promise((resolve) => {
    const client = new grpc.Client(`127.0.0.1:${port}`, grpc.credentials.createSsl(cert_chain), options);
    client.makeUnaryRequest("/Echo/Echo", same, same, Buffer.from("x"), (failure) => resolve(failure?.details ?? "OK"));
  });
const [plain, named] = [await call({}), await call({ "grpc.ssl_target_name_override": "server" })];
console.log(`by address: ${plain}\nwith a server name: ${named}`);
process.exit(plain.includes("ServerName to an IP address") && named === "OK" ? 0 : 1);
JS
node check.mjs
