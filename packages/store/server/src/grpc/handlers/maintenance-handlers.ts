import { status } from "@grpc/grpc-js";
import { type AlarmService, type CallContext, ETCD_CLUSTER_VERSION } from "@holdfast/api";
import { snapshotFileParts } from "@holdfast/backup";
import { assert, ETCD_VERSION, hexId, isWireId, type MemberId, problemText } from "@holdfast/base";
import {
  type AlarmRequest,
  decodeAlarmRequest,
  decodeHashKv,
  encodeAlarms,
  encodeHashKv,
  encodeHeader,
  invalid,
  type MaintenanceHandlers,
  precondition,
  RejectedRequestError,
  statusOfRejection,
  statusOfResult,
  type WireDowngradeRequest,
  type WireStatus,
} from "@holdfast/protocol";
import type { Alarm, OperationResult } from "@holdfast/protocol/commands";
import type { ClientServices } from "../../client-services.ts";
import type { Counted, Methods } from "../counted-methods.ts";
import { serverStream } from "../server-stream.ts";
import { unaryCall } from "../unary-call.ts";

/** The reported size must not be 0, because etcdctl 3.7 divides by it. */
const DB_BYTES_MIN = 1;

const [MAJOR, MINOR] = ETCD_VERSION.split(".").map(Number) as [number, number];

const NOT_LEADER = precondition("not leader");
/** etcd returns this text with the code UNKNOWN. */
const TRANSFER_TOO_SLOW: WireStatus = {
  code: status.UNKNOWN,
  details: "etcdserver: request timed out, leader transfer took too long",
};
const NO_DOWNGRADE: WireStatus = {
  code: status.UNIMPLEMENTED,
  details: "holdfast: the data is in Holdfast's own formats and cannot be downgraded to etcd's",
};

/** etcdserverpb.Maintenance. */
export function maintenanceHandlers(services: ClientServices): Methods<MaintenanceHandlers> {
  const { maintenance, headers, rpcMetrics } = services;
  return {
    Status: unaryCall({
      serve: () => {
        maintenance.checkRunning();
        return maintenance.status();
      },
      encode: (found) => ({
        header: encodeHeader(headers.at(found.revision)),
        version: found.version,
        dbSize: Math.max(found.stateBytes, DB_BYTES_MIN),
        dbSizeInUse: Math.max(found.liveBytes, DB_BYTES_MIN),
        dbSizeQuota: found.sizeQuotaBytes,
        leader: found.leader,
        raftIndex: found.lastIndex,
        raftAppliedIndex: found.appliedIndex,
        raftTerm: found.term,
        errors: found.problems.map(problemText),
        isLearner: found.isLearner,
        storageVersion: ETCD_CLUSTER_VERSION,
        downgradeInfo: { enabled: false },
      }),
    }),
    Alarm: alarmCall(services),
    Hash: unaryCall({
      serve: (_request, context) => maintenance.hash(context),
      encode: ({ hash, storeRevision }) => ({
        header: encodeHeader(headers.at(storeRevision)),
        hash,
      }),
    }),
    HashKV: unaryCall({
      serve: (request, context) => maintenance.hashKv(decodeHashKv(request), context),
      rejection: (found) => ("kind" in found ? statusOfRejection(found) : undefined),
      encode: (found) => {
        assert(!("kind" in found), "rejections must be handled earlier");
        return encodeHashKv(encodeHeader(headers.at(found.storeRevision)), found);
      },
    }),
    MoveLeader: unaryCall({
      serve: ({ targetID }, context) => maintenance.moveLeader(transferTarget(targetID), context),
      rejection: (leader) => (leader === undefined ? NOT_LEADER : undefined),
      failed: ({ code }, usualStatus) =>
        code === "REQUEST_TIMED_OUT" ? TRANSFER_TOO_SLOW : usualStatus,
      // etcd's response has no header either.
      encode: () => ({}),
    }),
    Snapshot: snapshotCall(services),
    Defragment: unaryCall({
      serve: async (_request, context) => {
        const since = performance.now();
        await maintenance.defragment(context);
        rpcMetrics.defragmentations.add((performance.now() - since) / 1000);
      },
      encode: () => ({}),
    }),
    Downgrade: unaryCall({
      serve: (request) => request,
      rejection: downgradeRejection,
      encode: () => ({
        header: encodeHeader(headers.at(headers.replicaStatus().revision)),
        version: `${MAJOR}.${MINOR}`,
      }),
    }),
  };
}

/** The active alarms, the alarm that was changed, or the reason why it was not. */
type AlarmReply = { readonly kind: "alarms"; readonly alarms: readonly Alarm[] } | OperationResult;

function alarmCall({
  alarms,
  headers,
  logger,
}: ClientServices): Counted<MaintenanceHandlers["Alarm"]> {
  return unaryCall({
    serve: async (wire, context) => {
      const request = decodeAlarmRequest(wire);
      const response = await handleAlarm(alarms, request, context);
      if (request.kind === "change" && response.kind === "alarms" && response.alarms.length > 0) {
        const { action, alarm } = request;
        const fields = {
          code: "client-changed-alarm",
          event: "alarm",
          action,
          alarm: alarm.kind,
          ofMember: hexId(alarm.member),
        };
        logger.info(fields, "a client changed an alarm");
      }
      return response;
    },
    rejection: (response) => (response.kind === "alarms" ? undefined : statusOfResult(response)),
    encode: (response) => {
      assert(response.kind === "alarms", "rejections must be handled earlier");
      const { revision } = headers.replicaStatus();
      return encodeAlarms(encodeHeader(headers.at(revision)), response.alarms);
    },
  });
}

async function handleAlarm(
  alarms: AlarmService,
  request: AlarmRequest,
  context: CallContext,
): Promise<AlarmReply> {
  if (request.kind === "no-alarm") return { kind: "alarms", alarms: [] };
  if (request.kind === "list") {
    return { kind: "alarms", alarms: await alarms.list(request.of, context) };
  }
  const { action, alarm } = request;
  const result = await alarms.change({ kind: "alarm", action, alarm }, context);
  if (result.kind !== "alarm") return result;
  return { kind: "alarms", alarms: result.found ? [alarm] : [] };
}

/**
 * Sends the file that `snapshot save` of any etcd client writes, and that
 * `holdfast backup restore-cluster` reads. As in etcd, the responses have no header.
 */
function snapshotCall({
  keyspace,
  edge,
  maintenance,
  headers,
}: ClientServices): Counted<MaintenanceHandlers["Snapshot"]> {
  return serverStream(async function* (_request, context) {
    const backup = await maintenance.openClientSnapshot(context);
    try {
      const { clusterId, memberId } = headers.at(backup.revision);
      const otherKeyspaces = keyspace === undefined ? edge.node.keyspaces.list().length : 0;
      for await (const part of snapshotFileParts(backup, {
        clusterId,
        memberId,
        otherKeyspaces,
      })) {
        const { blob, remainingBytes } = part;
        yield { blob, remaining_bytes: remainingBytes, version: ETCD_CLUSTER_VERSION };
        edge.streamGarbage?.count(blob.length);
      }
      maintenance.savedAt = Date.now();
    } finally {
      await backup.close();
    }
  });
}

/**
 * Checks the target version as etcd does. No downgrade is ever started, so CANCEL does nothing and
 * succeeds.
 */
function downgradeRejection({ action, version }: WireDowngradeRequest): WireStatus | undefined {
  switch (action) {
    case "CANCEL":
      return undefined;
    case "VALIDATE":
      return targetRejection(version);
    case "ENABLE":
      return targetRejection(version) ?? NO_DOWNGRADE;
    default:
      return { code: status.UNKNOWN, details: "etcdserver: unknown method" };
  }
}

function targetRejection(version: string): WireStatus | undefined {
  const parts = /^(\d+)\.(\d+)(?:\.\d+)?$/.exec(version);
  if (parts === null) return invalid("wrong downgrade target version format");
  const isOneBelow = Number(parts[1]) === MAJOR && Number(parts[2]) === MINOR - 1;
  return isOneBelow ? undefined : invalid("invalid downgrade target version");
}

/** @throws RejectedRequestError if no member can have this id */
function transferTarget(id: string): MemberId {
  const number = Number(id);
  if (isWireId(number)) return number as MemberId;
  throw new RejectedRequestError("BAD_TRANSFER_TARGET", `member ${hexId(BigInt(id))} not found`);
}
