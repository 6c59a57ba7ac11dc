import type { Clock, Logger, MemberId } from "@holdfast/base";
import { isAboutToJoin, isAddressed, rejectionOfCaller, wantsResponse } from "../handshake.ts";
import type { PeerMessage } from "../interface/peer-messages.ts";
import type { PeerEndpoint, PeerIdentity } from "../interface/peer-network.ts";
import { decodeIdentity } from "./identity-codec.ts";
import type { PeerLinks } from "./peer-links.ts";
import type { WireIdentity } from "./peer-wire.ts";

export interface PeerReceiverDeps extends PeerEndpoint {
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Interval between log lines about messages with a wrong sender or receiver, in ms. */
const MISADDRESSED_LOG_MS = 1_000;
/** Interval between log lines about the same rejection, in ms. */
const REJECTION_LOG_MS = 30_000;
/** Maximum number of rejection reasons that the log distinguishes. */
const REJECTIONS_KEPT_MAX = 64;

/** Checks callers and their messages, and passes the messages to the replica. */
export class PeerReceiver {
  readonly #deps: PeerReceiverDeps;
  readonly #links: PeerLinks;
  /** From the last handshake, because building the identity for each frame would be slow. */
  #ownId: MemberId | undefined;
  #misaddressedLogAt = 0;
  #misaddressed = 0;
  readonly #rejectionLogAt = new Map<string, number>();

  constructor(deps: PeerReceiverDeps, links: PeerLinks) {
    this.#deps = deps;
    this.#links = links;
  }

  /** Why messages of this caller are rejected; `undefined` if they are accepted. */
  rejectionOf(caller: PeerIdentity): string | undefined {
    const own = this.#deps.identity();
    this.#ownId = own.memberId;
    const rejection =
      rejectionOfCaller(own, caller) ?? this.#links.get(caller.memberId)?.rejectionOfRival(caller);
    if (rejection !== undefined && !isAboutToJoin(own, caller))
      this.#logRejection(caller, rejection);
    return rejection;
  }

  /** `bytes` is the size of the frame that contained the messages. */
  received(caller: PeerIdentity, messages: readonly PeerMessage[], bytes: number): void {
    if (this.#links.isClosed) return;
    this.#links.get(caller.memberId)?.countReceived(bytes);
    const own = this.#ownId;
    const mine = messages.filter((message) => isAddressed(message, caller.memberId, own));
    if (mine.length < messages.length) this.#logMisaddressed(caller, messages.length - mine.length);
    if (mine.some(wantsResponse)) this.#links.addUnknownPeer(caller);
    if (mine.length > 0) this.#deps.events.received(mine);
  }

  /**
   * Responds to a `Hello`, even if the caller's identity is unreadable: the caller only wants this
   * node's identity.
   */
  async hello(wire: WireIdentity): Promise<PeerIdentity> {
    const { identity, helloIdentity = identity, events } = this.#deps;
    const caller = this.#links.isClosed ? undefined : readable(wire);
    const membershipConfirmed = caller !== undefined && (await events.identityRequested(caller));
    return { ...helloIdentity(), membershipConfirmed };
  }

  /** A rejected peer retries several times a second, so each reason is logged at intervals. */
  #logRejection(caller: PeerIdentity, reason: string): void {
    const now = this.#deps.clock.now();
    if (now < (this.#rejectionLogAt.get(reason) ?? 0)) return;
    if (this.#rejectionLogAt.size >= REJECTIONS_KEPT_MAX) this.#rejectionLogAt.clear();
    this.#rejectionLogAt.set(reason, now + REJECTION_LOG_MS);
    this.#deps.logger.warn({ peer: caller.name, reason }, "peer rejected");
  }

  #logMisaddressed(caller: PeerIdentity, count: number): void {
    this.#misaddressed += count;
    const now = this.#deps.clock.now();
    if (now < this.#misaddressedLogAt) return;
    this.#misaddressedLogAt = now + MISADDRESSED_LOG_MS;
    const fields = { peer: caller.name, misaddressed: this.#misaddressed };
    this.#deps.logger.warn(fields, "dropped messages with an incorrect sender or receiver");
  }
}

function readable(wire: WireIdentity): PeerIdentity | undefined {
  try {
    return decodeIdentity(wire);
  } catch {
    return undefined;
  }
}
