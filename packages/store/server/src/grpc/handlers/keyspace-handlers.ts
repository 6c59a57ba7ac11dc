import { type CallContext, confirmRoot } from "@holdfast/api";
import { KeyspaceError, type Keyspaces } from "@holdfast/keyspaces";
import type { KeyspacesHandlers, WireKeyspace } from "@holdfast/protocol";
import type { ReplicaCall } from "@holdfast/replica";
import type { ClientServices } from "../../client-services.ts";
import type { Methods } from "../counted-methods.ts";
import { settingsOf, wireKeyspace, wireSettings } from "../keyspace-codec.ts";
import { unaryCall } from "../unary-call.ts";
import { detailedStatus } from "./admin-handlers.ts";
import { restoreHandler } from "./restore-handler.ts";

/**
 * The longest time for a change, in ms. It is above that of other requests, because a new keyspace
 * needs an election.
 */
const CHANGE_MS_MAX = 120_000;

/** holdfast.v1.Keyspaces. `services` are those of the keyspace `default`. */
export function keyspaceHandlers(services: ClientServices): Methods<KeyspacesHandlers> {
  const { replica, calls } = services;
  const { keyspaces } = services.edge.node;
  const method = <Request, Reply>(
    serve: (request: Request, context: CallContext) => Promise<Reply>,
  ) =>
    unaryCall<Request, Promise<Reply>, Reply>({
      failed: detailedStatus,
      serve,
      encode: (reply) => reply,
    });
  const change = <Request, Reply>(serve: (request: Request, call: ReplicaCall) => Promise<Reply>) =>
    method(async (request: Request, context) => {
      // The client gets the reason of a timeout before its own deadline.
      const deadline =
        services.edge.clock.now() + Math.min(0.95 * context.timeoutMs, CHANGE_MS_MAX);
      const call = calls.call(context);
      await confirmRoot(replica, call, context.identity);
      return serve(request, { ...call, deadline });
    });
  return {
    CreateKeyspace: change(async ({ name, replicas, settings }, call) => {
      await keyspaces.create(
        { name, replicas: Number(replicas ?? 3), ...settingsOf(settings) },
        call,
      );
      return describe(keyspaces, name);
    }),
    RestoreKeyspace: restoreHandler(services),
    ListKeyspaces: method(async (_request, context) => ({
      confirmed: await catchUp(services, context),
      keyspaces: keyspaces.list().map(wireKeyspace),
      absent: keyspaces.absent.map((each) => ({ ...each, settings: wireSettings(each) })),
      cluster_id: replica.status().clusterId ?? 0,
      drained_nodes: keyspaces.nodes().flatMap(({ name, isDrained }) => (isDrained ? name : [])),
    })),
    DescribeKeyspace: method(async ({ name }, context) => {
      await catchUp(services, context);
      await keyspaces.require(name, calls.call(context));
      return describe(keyspaces, name);
    }),
    UpdateKeyspace: change(async ({ name, settings }, call) => {
      await keyspaces.update(name, settingsOf(settings), call);
      return describe(keyspaces, name);
    }),
    DropKeyspace: change(async ({ name }, call) => {
      await keyspaces.drop(name, call);
      return {};
    }),
    ForgetKeyspace: change(async ({ name }, call) => {
      await keyspaces.forget(name, call);
      return {};
    }),
    DrainNode: change(async ({ name, undo }, call) => {
      await keyspaces.drain(name, !undo, call);
      return {};
    }),
    Recover: method((request, context) => recover(services, request, context)),
  };
}

/**
 * Returns whether this node knows the latest catalogue. It leaves time to respond with an older
 * one.
 */
async function catchUp(
  { edge, calls, replica }: ClientServices,
  context: CallContext,
): Promise<boolean> {
  const timeoutMs = Math.min(context.timeoutMs / 2, replica.status().electionTimeoutMs);
  try {
    await edge.node.keyspaces.refresh(calls.call({ ...context, timeoutMs, requireLeader: true }));
    return true;
  } catch (error) {
    // A new node has no catalogue that it could return.
    if (!replica.status().hasJoined) throw error;
    return false;
  }
}

async function recover(
  { edge, replica, calls }: ClientServices,
  { lost, plan_id }: { readonly lost: readonly string[]; readonly plan_id: string },
  context: CallContext,
) {
  // Without a leader, this node's copy of the users has decided.
  await confirmRoot(replica, calls.call(context), context.identity).catch((failure: unknown) => {
    if (replica.status().leader !== undefined || edge.node.keyspaces.hasMissedAuth) throw failure;
  });
  const { recovery } = edge.node;
  const plan = await (plan_id === "" ? recovery.plan(lost) : recovery.run(lost, plan_id));
  return {
    id: plan.id,
    survivors: [...plan.survivors],
    complete: plan.isComplete,
    keyspaces: plan.keyspaces.map(({ node = "", problems, ...rest }) => ({
      ...rest,
      node,
      problems: [...problems],
    })),
  };
}

function describe(keyspaces: Keyspaces, name: string): WireKeyspace {
  const found = keyspaces.list().find((keyspace) => keyspace.name === name);
  if (found !== undefined) return wireKeyspace(found);
  throw new KeyspaceError("KEYSPACE_NOT_FOUND", "keyspace not found");
}
