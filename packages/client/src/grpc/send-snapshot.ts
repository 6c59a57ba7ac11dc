import type { Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { ServiceError } from "@grpc/grpc-js";
import type { KeyspacesClient, WireRestoreReply, WireRestoreStart } from "@holdfast/protocol";
import { adminErrorOf } from "./admin-endpoint.ts";

/** The result of a restore. */
export interface RestoredKeyspace {
  /** The first revision of the new keyspace. */
  readonly revision: number;
  /** The snapshot's contents. */
  readonly restored: { readonly revision: number; readonly keys: number };
}

/**
 * Restores a keyspace through one node. Calls `content` only after the node has accepted `start`.
 *
 * @throws RequestError, and the errors of `content`
 */
export function sendSnapshot(
  client: KeyspacesClient,
  { address, user }: { readonly address: string; readonly user: string | undefined },
  start: WireRestoreStart,
  content: () => AsyncIterable<Uint8Array>,
): Promise<RestoredKeyspace> {
  const call = client.RestoreKeyspace();
  return new Promise<RestoredKeyspace>((resolve, reject) => {
    async function* messages(): AsyncGenerator<object> {
      try {
        for await (const blob of content()) yield { blob };
      } catch (error) {
        reject(error);
      }
    }
    call.on("error", (error: ServiceError) => reject(adminErrorOf(address, error, user)));
    call.once("data", () => {
      call.once("data", ({ revision, snapshot_revision, keys }: WireRestoreReply) =>
        resolve({
          revision: Number(revision),
          restored: { revision: Number(snapshot_revision), keys: Number(keys) },
        }),
      );
      pipeline(messages, call as Writable).catch(reject);
    });
    call.write({ start });
  }).finally(() => call.cancel());
}
