import { ok } from "node:assert";
import { Metadata } from "@grpc/grpc-js";
import { type FuzzTarget, mutateBytes } from "@holdfast/base/fuzz";
import { originOf } from "../../src/routing/forwarded-headers.ts";

const VALID = Buffer.from(
  '{"keyspace":"shop","id":7,"peer":"10.0.0.1:4000","certificateName":"alice","takesParts":true}',
);

export const ORIGIN_TARGETS: readonly FuzzTarget[] = [
  {
    name: "forwarded-origin",
    inputCount: 300,
    make: (random) => mutateBytes(random, [VALID]),
    check: (input) => {
      const header = Buffer.from(input).toString("base64url");
      const origin = originOf(Metadata.fromHttp2Headers({ "holdfast-origin": header }));
      if (origin === undefined) return ok(!VALID.equals(input));
      const { keyspace, peer, certificateName = "", id } = origin;
      ok(
        [keyspace, peer, certificateName].every((text) => typeof text === "string") &&
          Number.isFinite(id),
      );
    },
  },
];
