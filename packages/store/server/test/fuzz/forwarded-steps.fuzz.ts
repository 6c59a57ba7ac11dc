import { deepEqual } from "node:assert";
import { Executor, ReplicaCalls, serveForwarded, WatchService } from "@holdfast/api";
import { type BootId, HoldfastError, silentLogger } from "@holdfast/base";
import { editValue, type FuzzTarget, mutateBytes, pick, scenarioTarget } from "@holdfast/base/fuzz";
import { SystemClock, SystemEventLoop } from "@holdfast/base/node";
import { DEFAULT_OPERATION_LIMITS, encodeBatch, pointQuery } from "@holdfast/protocol/commands";
import { PeerRequests } from "@holdfast/replica";
import { z } from "zod";
import { MEMBER, SingleReplica } from "../single-replica.ts";

const KEY = Uint8Array.of(1);
const PUT = {
  kind: "put",
  ...{ key: KEY, value: KEY, lease: 0n },
  ...{ prevKv: false, ignoreValue: false, ignoreLease: false },
} as const;
const BATCH = encodeBatch({
  ...{ session: new Uint8Array(16), firstSequence: 0, ackedBelow: 0 },
  operations: [
    {
      kind: "txn",
      compares: [],
      success: [PUT, { kind: "range", query: pointQuery(KEY) }],
      failure: [],
    },
  ],
});
const EVENT = { ...PUT, createRevision: 2, modRevision: 3, version: 2, sub: 0 };

/** The requests in which a peer forwards the steps of its long-running calls. */
export const STEP_TARGETS: readonly FuzzTarget[] = [
  scenarioTarget({
    name: "forwarded-steps",
    inputCount: 10,
    runScenario: async (random) => {
      const [replica, clock, eventLoop] = [
        new SingleReplica(),
        new SystemClock(),
        new SystemEventLoop(),
      ];
      const unexpected: unknown[] = [];
      const logger = { ...silentLogger, error: (fields: object) => void unexpected.push(fields) };
      const calls = new ReplicaCalls({ clock, replica });
      const deps = { replica, calls, clock, eventLoop, random, logger, layout: replica.layout };
      const limits = DEFAULT_OPERATION_LIMITS;
      const sender = { bootId: "1" as BootId, memberId: () => MEMBER, send: () => undefined };
      const requests = new PeerRequests(sender, clock, logger);
      serveForwarded(requests, clock, {
        ...{ replica, calls, watches: new WatchService(deps) },
        executor: new Executor({ ...deps, limits }),
      });
      for (let count = 0; count < 2; count++) await replica.propose(PUT, { deadline: Infinity });
      for (let count = 0; count < 40; count++) {
        const [name, body] = pick<readonly [string, unknown]>(random, [
          ["forward-txn", { requireLeader: false, batch: mutateBytes(random, [BATCH]) }],
          ["forward-renewal", editValue(random, { requireLeader: false, id: 1n, user: "a" })],
          ["read-history", editValue(random, { from: 2, authVersion: 0, purpose: "live" })],
          ["read-prev-kvs", editValue(random, [EVENT])],
        ]);
        const type = { name, request: z.unknown(), response: z.unknown() };
        await requests.request(MEMBER, type, body, 20).catch((failure: unknown) => {
          if (!(failure instanceof HoldfastError)) unexpected.push(failure);
        });
      }
      deepEqual(unexpected, []);
    },
  }),
];
