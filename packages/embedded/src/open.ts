import { resolve } from "node:path";
import { HoldfastError, mainAddress } from "@holdfast/base";
import { type Holdfast, RequestError, startClient } from "@holdfast/client/core";
import { NO_ADDRESS } from "@holdfast/server/lone";
import type { EmbeddedMember } from "./embedded-member.ts";
import type { MemberPlan } from "./messages.ts";
import { checkOpenOptions, type OpenOptions } from "./open-options.ts";
import { failed, RunningMember } from "./running-member.ts";

export type { NodeStatus } from "@holdfast/node/status";
export type { EmbeddedMember, MemberEvents } from "./embedded-member.ts";
export type { MemberLogger, MemberOptions, OpenOptions } from "./open-options.ts";

/**
 * A client with its own member. `close` also stops the member, and releases its directory and its
 * ports.
 */
export type EmbeddedStore = Holdfast & { readonly member: EmbeddedMember };

const OPEN_MS = 60_000;

/**
 * Runs a member inside this process, and returns a client when the member knows a leader. A member
 * with a directory runs in a worker thread. The store keeps the process alive until it is closed.
 *
 * ```ts
 * await using memory = await open();
 * await using durable = await open({ data: "./state" });
 * await using replicated = await open({ config: "cluster.yaml", node: "n1" });
 * ```
 *
 * @throws RequestError `INVALID_ARGUMENT`; `DIRECTORY_IN_USE`; `TIMEOUT`, for example if the other
 * members of a new cluster do not start; `ABORTED`; or the code with which `holdfast serve` would
 * end. Nothing stays open.
 */
export async function open(options: OpenOptions = {}): Promise<EmbeddedStore> {
  checkOpenOptions(options);
  const { data, listen, config, node, logger, timeoutMs = OPEN_MS, ...client } = options;
  let member: RunningMember | undefined;
  try {
    // The application may change its working directory later.
    let plan: MemberPlan["node"] = { data: data && resolve(data), listen };
    // Each import below would slow the start of a store in memory.
    if (config !== undefined && node !== undefined) {
      plan = await (await import("./cluster-member.ts")).readMember(config, node, data);
    }
    const path = "config" in plan ? plan.node.data : plan.data;
    const release =
      path === undefined
        ? undefined
        : await (await import("./claim-directory.ts")).claimDirectory(path);
    member = new RunningMember(plan, logger, release);
    await member.untilServing(timeoutMs, client.signal);
    const terms = { ...client, timeoutMs };
    if (!("config" in plan)) {
      return withMember(
        await startClient([listen ?? NO_ADDRESS], member.transports, terms),
        member,
      );
    }
    // Over gRPC, the client continues on the other members while its own is rebuilt or has failed.
    const { connect } = await import("@holdfast/client");
    return withMember(await connect(mainAddress(plan.node.client), terms), member);
  } catch (failure) {
    await member?.stop();
    const isOfNode = failure instanceof HoldfastError && !(failure instanceof RequestError);
    throw isOfNode ? failed(failure.code, failure.message) : failure;
  }
}

function withMember(client: Holdfast, member: RunningMember): EmbeddedStore {
  const closeClient = client.close.bind(client);
  // The client needs the member to release its locks.
  const close = (): Promise<void> => closeClient().finally(() => member.stop());
  return Object.assign(client, { member, close });
}
