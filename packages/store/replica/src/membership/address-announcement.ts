import {
  backoffMs,
  type Cancel,
  type Clock,
  HoldfastError,
  type Logger,
  type MemberId,
  type Millis,
} from "@holdfast/base";
import type { MemberProfile } from "@holdfast/raft";
import type { CoreLoop } from "../consensus/core-loop.ts";
import type { ReadIndex } from "../consensus/read-index.ts";
import type { MembershipAdmin } from "./membership-admin.ts";

export interface AddressAnnouncementDeps {
  /** This node, with the addresses of its configuration. */
  readonly self: Pick<MemberProfile, "peerAddress" | "clientAddress"> & { readonly id: MemberId };
  /** Whether the recorded peer address stays. */
  readonly keepsPeerAddress?: boolean | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
  /**
   * The pause before the second attempt, in ms. It doubles with each attempt, up to
   * {@link PAUSE_MS_MAX}.
   */
  readonly pauseMs: Millis;
  readonly core: Pick<CoreLoop, "status">;
  readonly readIndex: Pick<ReadIndex, "wait">;
  readonly admin: Pick<MembershipAdmin, "request">;
}

/** The longest time of an attempt, in ms. Most of it is spent waiting for a leader. */
const ATTEMPT_MS: Millis = 10_000;
const PAUSE_MS_MAX: Millis = 60_000;

/**
 * Has the leader record this node's addresses in the membership, if the configuration has changed
 * them. It succeeds only once per start: what an operator records later remains until the next
 * start.
 */
export class AddressAnnouncement {
  readonly #deps: AddressAnnouncementDeps;
  #retries = 0;
  #isStopped = false;
  #cancel: Cancel = () => undefined;

  constructor(deps: AddressAnnouncementDeps) {
    this.#deps = deps;
  }

  start(): void {
    this.#attempt().then(
      (isRecorded) => {
        if (!isRecorded) this.#startLater();
      },
      (failure: unknown) => {
        if (!(failure instanceof HoldfastError)) throw failure;
        this.#startLater(failure);
      },
    );
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancel();
  }

  /** Returns whether the membership contains the addresses of this node. */
  async #attempt(): Promise<boolean> {
    const { self, clock, logger, core, readIndex, admin } = this.#deps;
    const call = { deadline: clock.now() + ATTEMPT_MS };
    // After a linearizable read the membership here is as new as the leader's.
    await readIndex.wait(call);
    const recorded = core.status().membership.profiles.find(({ id }) => id === self.id);
    if (recorded === undefined || this.#isStopped) return false;
    const { id, clientAddress } = self;
    const { peerAddress } = this.#deps.keepsPeerAddress ? recorded : self;
    if (recorded.peerAddress === peerAddress && recorded.clientAddress === clientAddress) {
      return true;
    }
    const request = { kind: "update", id, peerAddress, clientAddress } as const;
    await admin.request({ kind: "change-membership", request }, call);
    const before = { peer: recorded.peerAddress, client: recorded.clientAddress };
    logger.info({ peer: peerAddress, client: clientAddress, before }, "new addresses recorded");
    return true;
  }

  #startLater(failure?: HoldfastError): void {
    if (this.#isStopped) return;
    const { clock, logger } = this.#deps;
    const pauseMs = backoffMs(this.#retries++, this.#deps.pauseMs, PAUSE_MS_MAX);
    if (failure !== undefined && !failure.retryable) {
      const fields = { reason: failure.message, againInMs: pauseMs };
      logger.warn(fields, "this node's addresses have not been recorded yet");
    }
    this.#cancel = clock.timer(pauseMs, () => this.start());
  }
}
