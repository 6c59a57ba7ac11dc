import type { Socket } from "node:net";
import type { Clock, Endpoint, Random } from "@holdfast/base";
import { HeldSocket } from "./held-socket.ts";
import type { DirectionFault } from "./held-steps.ts";

export interface LinkFault {
  readonly send?: DirectionFault | undefined;
  readonly receive?: DirectionFault | undefined;
}

/** Link faults by member name. `*` is for all members without faults of their own. */
export type LinkFaultTable = Readonly<Record<string, LinkFault>>;

const ALL_OTHERS = "*";

/**
 * Injects network faults into all peer connections of a node.
 *
 * A node knows the member of an incoming connection only when its first request arrives. Until then
 * the faults of `*` apply.
 */
export class LinkFaults {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #sockets = new Set<HeldSocket>();
  #table: LinkFaultTable = {};

  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  /** Replaces all faults. Connections without a fault continue immediately. */
  set(table: LinkFaultTable): void {
    this.#table = table;
    for (const socket of this.#sockets) socket.faultsChanged();
  }

  /** Connects to a peer address. `member` is the name of the member there, if it is known. */
  connect(address: Endpoint, member?: string): HeldSocket {
    const socket = this.#hold(undefined);
    socket.member = member;
    socket.connect(address);
    return socket;
  }

  /** Wraps the socket of an incoming connection. */
  accept(socket: Socket): HeldSocket {
    return this.#hold(socket);
  }

  #hold(accepted: Socket | undefined): HeldSocket {
    const socket: HeldSocket = new HeldSocket(accepted, {
      clock: this.#clock,
      random: this.#random,
      fault: (direction) =>
        (this.#table[socket.member ?? ALL_OTHERS] ?? this.#table[ALL_OTHERS])?.[direction],
      closed: () => this.#sockets.delete(socket),
    });
    this.#sockets.add(socket);
    return socket;
  }
}
