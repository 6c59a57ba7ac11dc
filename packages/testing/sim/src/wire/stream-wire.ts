import type { UserName } from "@holdfast/protocol/commands";
import type { Dice } from "../dice.ts";
import type { Machine } from "../machine/machine.ts";
import type { Network } from "../network/network.ts";
import type { Timeline } from "../timeline.ts";
import { StreamConnection, type StreamDeps } from "./stream-connection.ts";

export interface StreamWireDeps {
  readonly timeline: Timeline;
  readonly dice: Dice;
  readonly machines: readonly Machine[];
  readonly network: Network;
  /** The index of the clients in the network. The machines have the indexes below it. */
  readonly clientSlot: number;
  /** The user of all clients that name no other one. */
  readonly user: UserName | undefined;
}

type Ends<Frame, Reply> = Pick<StreamDeps<Frame, Reply>, "serve" | "received" | "ended" | "silent">;

/** Streams between clients and nodes: the base of the SDK's sessions and of watches. */
export class StreamWire<Frame, Reply> {
  readonly #deps: StreamWireDeps;
  readonly #connections = new Set<StreamConnection<Frame, Reply>>();

  constructor(deps: StreamWireDeps) {
    this.#deps = deps;
  }

  protected get user(): UserName | undefined {
    return this.#deps.user;
  }

  /** Returns `undefined` if the address does not exist. The client receives an error. */
  dial(address: string, ends: Ends<Frame, Reply>): StreamConnection<Frame, Reply> | undefined {
    const { timeline, machines, network, clientSlot } = this.#deps;
    const machine = machines.find(({ clientAddress }) => clientAddress === address);
    if (machine === undefined) {
      timeline.after(0, () => ends.ended("no such host"));
      return undefined;
    }
    const { slot } = machine;
    const connection: StreamConnection<Frame, Reply> = new StreamConnection({
      ...ends,
      machine,
      sendToServer: (delivery) => network.carry(clientSlot, slot, delivery),
      sendToClient: (delivery) => network.carry(slot, clientSlot, delivery),
      removed: () => this.#connections.delete(connection),
    });
    this.#connections.add(connection);
    connection.dial();
    return connection;
  }

  processEnded(machine: Machine, options: { readonly powerLost: boolean }): void {
    for (const connection of [...this.#connections]) {
      if (connection.machine === machine) connection.processEnded(options);
    }
  }

  /** Resets a share of the connections and returns their number. */
  breakSome(share: number): number {
    const chosen = [...this.#connections].filter(() => this.#deps.dice.chance(share));
    for (const connection of chosen) connection.break();
    return chosen.length;
  }
}
