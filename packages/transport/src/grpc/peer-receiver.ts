import type { Clock, Logger, MemberId } from "@holdfast/base";
import type { PeerEndpoint, PeerIdentity, PeerMessage } from "@holdfast/replica";
import { isAboutToJoin, isAddressed, refusalOfCaller, wantsAnswer } from "../handshake.ts";
import { decodeIdentity } from "./identity-codec.ts";
import type { PeerLinks } from "./peer-links.ts";
import type { WireIdentity } from "./peer-wire.ts";

export interface PeerReceiverParts extends PeerEndpoint {
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Time between two log lines about messages with a wrong sender or receiver, in ms. */
const MISADDRESSED_LOG_MS = 1_000;
/** Time between two log lines about the same refusal, in ms. */
const REFUSAL_LOG_MS = 30_000;
/** Maximum number of refusal reasons that the log distinguishes. */
const REFUSALS_KEPT_MAX = 64;

/** Checks callers and their messages, and passes the messages to the replica. */
export class PeerReceiver {
  readonly #parts: PeerReceiverParts;
  readonly #links: PeerLinks;
  /** From the last handshake, because building the identity for each frame would take long. */
  #ownId: MemberId | undefined;
  #misaddressedLogAt = 0;
  #misaddressed = 0;
  readonly #refusalLogAt = new Map<string, number>();

  constructor(parts: PeerReceiverParts, links: PeerLinks) {
    this.#parts = parts;
    this.#links = links;
  }

  /** Why messages of this caller are rejected; `undefined` if they are accepted. */
  refusalOf(caller: PeerIdentity): string | undefined {
    const own = this.#parts.identity();
    this.#ownId = own.memberId;
    const refusal = refusalOfCaller(own, caller);
    if (refusal !== undefined && !isAboutToJoin(own, caller)) this.#logRefusal(caller, refusal);
    return refusal;
  }

  /** `bytes` is the size of the frame that contained the messages. */
  received(caller: PeerIdentity, messages: readonly PeerMessage[], bytes: number): void {
    if (this.#links.isClosed) return;
    this.#links.get(caller.memberId)?.countReceived(bytes);
    const own = this.#ownId;
    const mine = messages.filter((message) => isAddressed(message, caller.memberId, own));
    if (mine.length < messages.length) this.#logMisaddressed(caller, messages.length - mine.length);
    if (mine.some(wantsAnswer)) this.#links.addUnknownPeer(caller);
    if (mine.length > 0) this.#parts.events.received(mine);
  }

  /**
   * Answers a `Hello`, even if the caller's identity is unreadable: the caller only wants this
   * node's identity.
   */
  async hello(wire: WireIdentity): Promise<PeerIdentity> {
    const { identity, helloIdentity = identity, events } = this.#parts;
    const caller = this.#links.isClosed ? undefined : readable(wire);
    const membershipConfirmed = caller !== undefined && (await events.identityRequested(caller));
    return { ...helloIdentity(), membershipConfirmed };
  }

  /** A refused peer retries several times a second, so each reason is logged at intervals. */
  #logRefusal(caller: PeerIdentity, reason: string): void {
    const now = this.#parts.clock.now();
    if (now < (this.#refusalLogAt.get(reason) ?? 0)) return;
    if (this.#refusalLogAt.size >= REFUSALS_KEPT_MAX) this.#refusalLogAt.clear();
    this.#refusalLogAt.set(reason, now + REFUSAL_LOG_MS);
    this.#parts.logger.warn({ peer: caller.name, reason }, "peer refused");
  }

  #logMisaddressed(caller: PeerIdentity, count: number): void {
    this.#misaddressed += count;
    const now = this.#parts.clock.now();
    if (now < this.#misaddressedLogAt) return;
    this.#misaddressedLogAt = now + MISADDRESSED_LOG_MS;
    const fields = { peer: caller.name, misaddressed: this.#misaddressed };
    this.#parts.logger.warn(fields, "messages with a wrong sender or receiver dropped");
  }
}

function readable(wire: WireIdentity): PeerIdentity | undefined {
  try {
    return decodeIdentity(wire);
  } catch {
    return undefined;
  }
}
