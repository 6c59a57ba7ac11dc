import type { EventLoop, Revision } from "@holdfast/base";
import type { ReplicaApi, ReplicaStatus } from "@holdfast/replica";

/** The header of etcd's responses. */
export interface Header {
  readonly clusterId: number;
  readonly memberId: number;
  readonly revision: Revision;
  readonly term: number;
}

/** Creates response headers. */
export class Headers {
  readonly #replica: ReplicaApi;
  readonly #eventLoop: EventLoop;
  readonly #forget: () => void;
  #status: ReplicaStatus | undefined;

  constructor(replica: ReplicaApi, eventLoop: EventLoop) {
    this.#replica = replica;
    this.#eventLoop = eventLoop;
    this.#forget = () => {
      this.#status = undefined;
    };
  }

  at(revision: Revision): Header {
    const { clusterId = 0, memberId = 0, term } = this.#replica.responder();
    return { clusterId, memberId, revision, term };
  }

  /** The status of the replica, read at most once per event-loop iteration. */
  replicaStatus(): ReplicaStatus {
    if (this.#status === undefined) {
      this.#status = this.#replica.status();
      this.#eventLoop.defer(this.#forget);
    }
    return this.#status;
  }
}
