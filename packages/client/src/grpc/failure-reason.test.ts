import { Metadata, type ServiceError } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { failureReason, wasNeverSent } from "./failure-reason.ts";

function failed(details: string): ServiceError {
  const fields = { code: 14, details, metadata: new Metadata() };
  return Object.assign(new Error(`14 UNAVAILABLE: ${details}`), fields);
}

test.each([
  "No connection established. Last error: Error: connect ECONNREFUSED 127.0.0.1:1. Resolution note: ",
  "No connection established. Last error: connect ETIMEDOUT 10.0.0.1:1 (2026-01-01T00:00:00.000Z). Resolution note: ",
  "No connection established. Last error: Protocol error (2026-01-01T00:00:00.000Z). Resolution note: ",
  "No connection established. Last error: null. Resolution note: ",
  "No connection established. Last error: Failed to connect (2026-01-01T00:00:00.000Z). Resolution note: ",
  "No connection established. Last error: 00E1:error:0A00010B:SSL routines:ssl3_get_record:wrong version number:ssl_record.c:354:. Resolution note: ",
  "Name resolution failed for target dns:nowhere:2379",
  "Deadline exceeded after 0.2s,Waiting for LB pick",
  "Connection dropped",
  "read ECONNRESET",
  "etcdserver: no leader",
  "",
])("the reason for %j", (details) => {
  expect(failureReason(failed(details), "10.0.0.1:2379", {})).toMatchSnapshot();
});

test("a failed connection through an HTTP proxy names the proxy and its variable", () => {
  const error = failed("No connection established. Last error: undefined. Resolution note: ");
  const env = { http_proxy: "http://proxy:3128" };

  expect(failureReason(error, "10.0.0.1:2379", env)).toMatchInlineSnapshot(
    `"HTTP proxy proxy:3128 (http_proxy): no connection; add the node to no_proxy to bypass the proxy"`,
  );
  expect(failureReason(failed("etcdserver: no leader"), "10.0.0.1:2379", env)).toBe(
    "etcdserver: no leader",
  );
});

test.each([
  ["No connection established. Last error: Error: connect ECONNREFUSED 127.0.0.1:1. ", true],
  ["Name resolution failed for target dns:nowhere:2379", true],
  ["Deadline exceeded after 0.2s,Waiting for LB pick", true],
  ["Deadline exceeded after 0.2s,remote_addr=127.0.0.1:1", false],
  ["Connection dropped", false],
  ["read ECONNRESET", false],
])("for %j, the call was never sent: %j", (details, expected) => {
  expect(wasNeverSent(failed(details))).toBe(expected);
});
