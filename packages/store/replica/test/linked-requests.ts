import { type BootId, type Logger, type MemberId, silentLogger } from "@holdfast/base";
import type { PeerMessage, RequestMessage } from "@holdfast/transport/interface";
import { PeerRequests } from "../src/peers/peer-requests.ts";
import { ManualTime } from "./manual-time.ts";

/** The {@link PeerRequests} of several members, on a network that the test controls. */
export class LinkedRequests {
  readonly time: ManualTime = new ManualTime();
  /** All requests that were sent, including lost ones. */
  readonly sent: RequestMessage[] = [];
  /** Decides whether, when and how often a message arrives. */
  carry: (arrive: () => void, to: MemberId) => void = (arrive) => arrive();
  readonly #members = new Map<MemberId, PeerRequests>();
  #boots = 0;

  /**
   * Starts a process of a member. It gets the messages that are still on their way to an earlier
   * process.
   */
  start(id: MemberId, logger: Logger = silentLogger): PeerRequests {
    const send = (to: MemberId, message: PeerMessage): void => {
      if (message.kind === "request") this.sent.push(message);
      this.carry(() => this.#members.get(to)?.received(message), to);
    };
    const bootId = String(++this.#boots).padStart(32, "0") as BootId;
    const requests = new PeerRequests({ bootId, memberId: () => id, send }, this.time, logger);
    this.#members.set(id, requests);
    return requests;
  }
}
