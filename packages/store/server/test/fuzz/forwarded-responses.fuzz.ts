import { ok } from "node:assert";
import type { ServiceDefinition } from "@grpc/grpc-js";
import { type FuzzTarget, mutateBytes } from "@holdfast/base/fuzz";
import { CLIENT_DEFINITION, responseRevision } from "@holdfast/protocol";
import { encodeResults } from "@holdfast/protocol/commands";
import { sessionRevision } from "../../src/routing/session-revision.ts";

const REVISION = 2 ** 40 + 5;

function encoded(service: string, method: string, response: object): Buffer {
  const definition = (CLIENT_DEFINITION[service] as ServiceDefinition)[method];
  return definition?.responseSerialize(response) as Buffer;
}

function target(name: string, read: (bytes: Buffer) => number, valid: Buffer): FuzzTarget {
  return {
    name,
    inputCount: 300,
    make: (random) => mutateBytes(random, [valid]),
    check: (input) => {
      const revision = read(Buffer.from(input));
      ok(Number.isSafeInteger(revision) && revision >= 0 && read(valid) === REVISION);
    },
  };
}

export const REVISION_TARGETS: readonly FuzzTarget[] = [
  target(
    "forwarded-response",
    responseRevision,
    // A large response has its header last.
    Buffer.concat([
      encoded("etcdserverpb.KV", "Range", { kvs: [{ key: "a2V5", mod_revision: 3 }], count: 1 }),
      encoded("etcdserverpb.KV", "Range", { header: { cluster_id: 7, revision: REVISION } }),
    ]),
  ),
  target(
    "forwarded-session-reply",
    sessionRevision,
    encoded("holdfast.v1.Session", "Open", {
      results: { results: encodeResults([{ kind: "put", revision: REVISION, prevKv: undefined }]) },
    }),
  ),
];
