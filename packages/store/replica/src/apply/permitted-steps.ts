import type { Steps } from "@holdfast/base";
import type { Auth } from "@holdfast/state-machine";
import type { ReadCall, ReplicaApi, ReplicaCall } from "../replica-api.ts";
import { NotPermittedError } from "../replica-errors.ts";

/**
 * Runs a read if its user may see what it returns. Reads without a `request` are those of the node
 * itself, and of calls whose permission has been checked already. Without authentication this costs
 * one comparison.
 */
export function permittedSteps<Result>(
  auth: Auth,
  call: Pick<ReadCall, "request" | "user">,
  compute: () => Steps<Result>,
): Steps<Result> {
  return auth.isEnabled && call.request !== undefined
    ? checkedSteps(auth, { user: call.user, request: call.request }, compute)
    : compute();
}

function* checkedSteps<Result>(
  auth: Auth,
  {
    user,
    request,
  }: Pick<ReadCall, "user"> & { readonly request: NonNullable<ReadCall["request"]> },
  compute: () => Steps<Result>,
): Steps<Result> {
  if (user === undefined) throw new NotPermittedError("user-missing");
  const rejection = yield* auth.rejection(request, user);
  if (rejection !== undefined) throw new NotPermittedError(rejection.reason);
  return yield* compute();
}

/**
 * Call this before a node rejects a request because of the users that it knows: the permission may
 * have been granted a moment ago through another node. Without a leader, what the node knows
 * decides.
 */
export async function untilUsersKnown(
  replica: Pick<ReplicaApi, "barrier">,
  call: ReplicaCall,
): Promise<void> {
  await replica.barrier({ ...call, requireLeader: true }).catch(() => undefined);
}
