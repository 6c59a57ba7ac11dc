import { status } from "@grpc/grpc-js";
import { confirmRoot } from "@holdfast/api";
import { startRevision } from "@holdfast/backup";
import { HoldfastError } from "@holdfast/base";
import { KeyspaceError } from "@holdfast/keyspaces";
import { type KeyspacesHandlers, statusOfError, type WireRestoreRequest } from "@holdfast/protocol";
import { NoSpaceError, RequestTimedOutError } from "@holdfast/replica";
import type { ClientServices } from "../../client-services.ts";
import type { Counted } from "../counted-methods.ts";
import { settingsOf } from "../keyspace-codec.ts";
import { contextOf } from "../unary-call.ts";
import { detailedStatus } from "./admin-handlers.ts";

/** How long the node waits for the next message of a restore, in ms. */
const SILENCE_MS_MAX = 60_000;
/** Revisions must stay below 2^53, also after many more writes. */
const REVISIONS_END = 2 ** 52;

type Handler = KeyspacesHandlers["RestoreKeyspace"];
type Call = Parameters<Handler>[0];

/** holdfast.v1.Keyspaces/RestoreKeyspace. `services` are those of the keyspace `default`. */
export function restoreHandler(services: ClientServices): Counted<Handler> {
  return (calls) => (call) => {
    calls.started();
    restore(call, services).then(
      () => calls.ended(status.OK),
      (failure: unknown) => {
        if (call.cancelled) return calls.ended(status.CANCELLED);
        const usual = statusOfError(failure) ?? calls.unexpected(failure);
        call.emit(
          "error",
          failure instanceof HoldfastError ? detailedStatus(failure, usual) : usual,
        );
        calls.ended(usual.code);
      },
    );
  };
}

async function restore(call: Call, services: ClientServices): Promise<void> {
  const { replica, calls } = services;
  const { restorer } = services.edge;
  const caller = new AbortController();
  call.once("cancelled", () => caller.abort());
  const messages = messagesOf(call, services);
  const { start } = (await messages.next()).value ?? {};
  if (!start?.keyspace || !/^[\da-f.]{0,32}$/.test(start.history))
    throw invalid(
      "the first restore message must include a keyspace, and either a valid history or none",
    );
  if (restorer === undefined)
    throw new KeyspaceError("TOO_FEW_NODES", "named keyspaces require a cluster of 3 nodes");
  // For the audit log.
  Object.assign(call, { request: start.keyspace });
  const context = contextOf(call);
  await confirmRoot(replica, calls.call(context), context.identity);
  const { name, replicas, settings } = start.keyspace;
  async function* content(): AsyncGenerator<Uint8Array> {
    call.write({});
    for await (const { blob } of messages) yield blob;
  }
  const { revision, snapshot } = await restorer.restore({
    settings: { name, replicas: Number(replicas ?? 3), ...settingsOf(settings) },
    replace: start.replace,
    content: content(),
    signal: caller.signal,
    history: start.history || undefined,
    startAfter: (restored) => {
      const first =
        start.bump_revision === undefined
          ? startRevision(Math.max(restored, Number(start.highest_revision)), Date.now())
          : restored + Number(start.bump_revision);
      if (first < REVISIONS_END) return first;
      throw invalid(
        `the first revision would be ${first}, but must be below 2^52: choose a smaller bump`,
      );
    },
  });
  call.write({ revision, snapshot_revision: snapshot.revision, keys: snapshot.keys });
  call.end();
}

/** Fails if the client is silent, or if the disk fills up: the other keyspaces need it too. */
async function* messagesOf(
  call: Call,
  { edge: { clock, space } }: ClientServices,
): AsyncGenerator<WireRestoreRequest, undefined> {
  const messages = call.iterator({ destroyOnReturn: false });
  for (;;) {
    const next = await new Promise<IteratorResult<WireRestoreRequest>>((resolve, reject) => {
      const cancel = clock.timer(SILENCE_MS_MAX, () =>
        reject(
          new RequestTimedOutError(
            `no data received from the client for ${SILENCE_MS_MAX} ms`,
            "not-applied",
          ),
        ),
      );
      void messages.next().then(resolve, reject).finally(cancel);
    });
    if (next.done) return;
    const reason = space?.status.diskFullReason;
    if (reason !== undefined) throw new NoSpaceError(reason);
    yield next.value;
  }
}

function invalid(message: string): KeyspaceError {
  return new KeyspaceError("INVALID_KEYSPACE", message);
}
