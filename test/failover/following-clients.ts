import { type Change, connect, type Holdfast, type Watch } from "@holdfast/client";
import { type Cluster, eventually } from "holdfast/testing";

/** A change that a watch has received. */
export interface ReceivedChange {
  readonly revision: number;
  readonly key: string;
  readonly value: string | undefined;
}

/** SDK clients that watch a prefix, and the changes that each watch has received. */
export class FollowingClients implements AsyncDisposable {
  readonly received: ReceivedChange[][] = [];
  readonly #clients: Holdfast[] = [];
  readonly #readers: Promise<void>[] = [];

  /** Starts `count` watches at revision `from`, ten for each client. */
  static async start(
    cluster: Pick<Cluster, "endpoints">,
    watch: { readonly prefix: string; readonly from: number; readonly count: number },
  ): Promise<FollowingClients> {
    const following = new FollowingClients();
    const { prefix, from, count } = watch;
    const watches: Watch[] = [];
    while (watches.length < count) {
      const client = await connect(cluster.endpoints);
      following.#clients.push(client);
      for (let at = 0; at < 10 && watches.length < count; at++) {
        watches.push(client.watch({ prefix }, { from }));
      }
    }
    for (const one of watches) following.#read(one);
    await Promise.all(watches.map((one) => one.startRevision));
    return following;
  }

  /** Waits until each watch has received a change at this revision or a later one. */
  async untilReceived(revision: number): Promise<void> {
    await eventually(
      () => this.received.every((changes) => (changes.at(-1)?.revision ?? 0) >= revision),
      { within: 30_000, what: `all watches receive revision ${revision}` },
    );
  }

  /** Closes the clients. Rejects if a watch has failed. */
  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#clients.map((client) => client.close()));
    await Promise.all(this.#readers);
  }

  #read(watch: AsyncIterable<Change>): void {
    const changes: ReceivedChange[] = [];
    this.received.push(changes);
    this.#readers.push(
      (async () => {
        for await (const { revision, key, entry } of watch) {
          changes.push({ revision, key, value: entry?.text() });
        }
      })(),
    );
  }
}

/**
 * Describes changes that a watch received twice or in the wrong order. Each write has its own
 * revision.
 */
export function disorderIn(changes: readonly ReceivedChange[]): readonly string[] {
  return changes.flatMap(({ revision, key }, at) => {
    const before = changes[at - 1];
    if (before === undefined || before.revision < revision) return [];
    return [`${key} of revision ${revision} behind revision ${before.revision}`];
  });
}
