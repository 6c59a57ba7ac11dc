import { randomBytes } from "node:crypto";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { TrialCertificates } from "../security/trial-certificates.ts";
import { sharedCluster } from "../support/shared-cluster.ts";
import { callWith, download, GRPC_PROGRAMS } from "./grpc-programs.ts";

/** Long enough to download a library, and to compile tonic. */
const TIMEOUT_MS = 600_000;
/** Much larger than the initial flow-control window of 64 KiB. */
const VALUE_BYTES = 1024 * 1024;
const [OK, OUT_OF_RANGE, UNIMPLEMENTED] = [0, 11, 12];

// Fields of protobuf messages.
const KEY = Buffer.from([0x0a, 1, 0x6b]);
const VALUE_OF_ONE_MIB = Buffer.from([0x12, 0x80, 0x80, 0x40]);
const FUTURE_REVISION = Buffer.from([0x20, 0xff, 0x7f]);
const leaseId = (id: number): Buffer => Buffer.from([0x08, id]);
const answeredLeaseId = (id: number): Buffer => Buffer.from([0x10, id]);
/**
 * A message needs a field, so that it is a word of the program's input. Servers ignore unknown
 * fields.
 */
const UNKNOWN_FIELD = Buffer.from([0x78, 1]);

/**
 * Compiling the programs in Java and Rust takes a minute, so only `npm run test:release` does it.
 */
const PROGRAMS = GRPC_PROGRAMS.filter(
  ({ library }) => process.env["TESTS"] === "release" || library.startsWith("Python"),
);

const certificates = await TrialCertificates.create();
const node = await certificates.issue("node");

describe.for([
  { transport: "without TLS", options: {}, trust: [] },
  { transport: "with TLS", options: { tls: { client: node } }, trust: [certificates.caFile] },
])("$transport", ({ options, trust }) => {
  // The test's own connections, which wait for the leader, use this variable.
  beforeAll(() => void vi.stubEnv("HOLDFAST_CACERT", trust[0]));
  afterAll(() => void vi.unstubAllEnvs());
  const cluster = sharedCluster({ nodes: 1, ...options });

  test.for(PROGRAMS)(
    "$library sends and receives large messages, streams and errors",
    { timeout: TIMEOUT_MS },
    async (program, context) => {
      await download(program, context);
      const value = randomBytes(VALUE_BYTES);

      const responses = await callWith(
        program,
        [cluster().node("n1").client, ...trust],
        [
          {
            path: "/etcdserverpb.KV/Put",
            messages: [Buffer.concat([KEY, VALUE_OF_ONE_MIB, value])],
          },
          { path: "/etcdserverpb.KV/Range", messages: [Buffer.concat([KEY, FUTURE_REVISION])] },
          { path: "/etcdserverpb.KV/Nothing", messages: [KEY] },
          { path: "/etcdserverpb.KV/Range", messages: [KEY] },
          { path: "/etcdserverpb.Lease/LeaseKeepAlive", messages: [1, 2, 3].map(leaseId) },
          { path: "/etcdserverpb.Maintenance/Snapshot", messages: [UNKNOWN_FIELD] },
        ],
      );

      const [, , , range, renewals, snapshot] = responses.map(({ messages }) => messages);
      expect(responses.map(({ status }) => status)).toEqual([
        OK,
        OUT_OF_RANGE,
        UNIMPLEMENTED,
        OK,
        OK,
        OK,
      ]);
      expect(range?.map((message) => message.includes(value))).toEqual([true]);
      const hasId = renewals?.map((message, at) => message.includes(answeredLeaseId(at + 1)));
      expect(hasId).toEqual([true, true, true]);
      expect(snapshot?.length).toBeGreaterThan(1);
      expect(Buffer.concat(snapshot ?? []).length).toBeGreaterThan(value.length);
    },
  );
});
