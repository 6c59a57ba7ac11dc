import {
  assert,
  type Clock,
  type EventLoop,
  FIRST_GROUP,
  hexId,
  type MemberId,
} from "@holdfast/base";
import { rejectionOfCaller, rejectionOfResponse, rejectionOfSnapshot } from "../handshake.ts";
import type { PeerMessage, SnapshotReply, SnapshotRequest } from "../interface/peer-messages.ts";
import type { PeerIdentity } from "../interface/peer-network.ts";
import { decodePeerFrame, encodePeerFrame } from "../peer-codec.ts";
import { PeerUnresponsiveError } from "../peer-errors.ts";
import {
  type MemoryLink,
  type MemoryPeerDeps,
  MemoryPeerNetwork,
  type MemorySnapshotRequest,
  type MemoryWire,
} from "./memory-peer-network.ts";

export interface MemoryPeerHubOptions {
  /**
   * Encodes and decodes every message.
   *
   * @default false
   */
  readonly encode?: boolean;
  /**
   * Delivers by calling `arrive`, now, later or never. `messages` is absent for handshakes and
   * snapshot requests.
   *
   * @default in a later event-loop iteration
   */
  readonly carry?: (
    from: string,
    to: string,
    arrive: () => void,
    messages?: readonly PeerMessage[],
  ) => void;
  /**
   * Whether two addresses cannot connect, apart from {@link MemoryPeerHub.cut}. Call
   * {@link MemoryPeerHub.refresh} when this changes.
   */
  readonly isCut?: (from: string, to: string) => boolean;
}

/**
 * Connects processes in one thread. Tests can break links and kill processes.
 *
 * 1. Messages arrive in a later event-loop iteration, in order.
 * 2. A broken link drops messages, including those in flight, without any event. Nothing is known
 * about the other side until the link is restored.
 * 3. A killed process's exit is reported wherever its address can be reached.
 */
export class MemoryPeerHub implements MemoryWire {
  readonly #clock: Clock;
  readonly #eventLoop: EventLoop;
  readonly #options: MemoryPeerHubOptions;
  readonly #networks = new Map<string, MemoryPeerNetwork>();
  readonly #cuts = new Set<string>();
  #refreshing = false;

  constructor(clock: Clock, eventLoop: EventLoop, options: MemoryPeerHubOptions = {}) {
    this.#clock = clock;
    this.#eventLoop = eventLoop;
    this.#options = options;
  }

  /** Starts a process at a free address; also restarts a killed one. */
  join(deps: MemoryPeerDeps): MemoryPeerNetwork {
    const taken = this.#networks.get(deps.address)?.running === true;
    assert(!taken, `a process is already listening on ${deps.address}`);
    const network = new MemoryPeerNetwork(this, deps);
    this.#networks.set(deps.address, network);
    this.refresh();
    return network;
  }

  /** Drops all messages between two addresses. */
  cut(a: string, b: string): void {
    this.#cuts.add(pairOf(a, b));
  }

  heal(a: string, b: string): void {
    this.#cuts.delete(pairOf(a, b));
    this.refresh();
  }

  /** Ends the connections over broken links, as unanswered pings do. */
  timeOutBrokenLinks(): void {
    for (const network of this.#networks.values()) {
      for (const [id, link] of network.links) {
        if (link.connectedTo === undefined || !this.#isCut(network.address, link.addresses.current))
          continue;
        link.connectedTo = undefined;
        network.run(() => network.events.disconnected(id));
      }
    }
  }

  /** Kills the process at an address; its undelivered messages are lost. */
  crash(address: string): void {
    this.#networks.get(address)?.end();
    this.refresh();
  }

  /** Checks all links in a later event-loop iteration. Call it when an identity changes. */
  refresh(): void {
    if (this.#refreshing) return;
    this.#refreshing = true;
    this.#eventLoop.defer(() => {
      this.#refreshing = false;
      for (const network of [...this.#networks.values()]) this.#refreshLinks(network);
    });
  }

  isConnectedFrom(address: string, to: MemoryPeerNetwork): boolean {
    const network = this.#networks.get(address);
    if (network?.running !== true) return false;
    return [...network.links.values()].some(({ connectedTo }) => connectedTo === to);
  }

  callerOf(called: MemoryPeerNetwork, id: MemberId): MemoryPeerNetwork | undefined {
    return [...this.#networks.values()].find(
      ({ running, memberId, links }) =>
        running &&
        memberId === id &&
        [...links.values()].some(({ connectedTo }) => connectedTo === called),
    );
  }

  /** Delivers messages between connected networks. */
  deliver(from: MemoryPeerNetwork, to: MemoryPeerNetwork, messages: readonly PeerMessage[]): void {
    const { encode = false } = this.#options;
    const carried = encode
      ? decodePeerFrame(encodePeerFrame({ groupId: FIRST_GROUP, messages })).messages
      : [...messages];
    const { generation } = to;
    const arrive = (): void => {
      if (from.running && to.generation === generation) to.take(from, carried);
    };
    this.#carry(from.address, to, arrive, carried);
  }

  /** Implements {@link MemoryPeerNetwork.hello}. */
  hello(from: MemoryPeerNetwork, address: string, timeoutMs: number): Promise<PeerIdentity> {
    return new Promise((resolve, reject) => {
      const silent = (): void =>
        reject(new PeerUnresponsiveError(`no response from peer ${address}`));
      const cancel = this.#clock.timer(timeoutMs, () => from.run(silent));
      const answer = (told: PeerIdentity | undefined): void => {
        cancel();
        if (told === undefined) silent();
        else resolve(told);
      };
      this.#dial(from, address, (network) => {
        const tell = (told: PeerIdentity | undefined): void =>
          this.#carry(address, from, () => answer(told));
        if (network === undefined) return tell(undefined);
        network.events.identityRequested(from.helloIdentity).then(
          (membershipConfirmed) => {
            if (network.running) tell({ ...network.helloIdentity, membershipConfirmed });
          },
          () => tell(undefined),
        );
      });
    });
  }

  /** Implements {@link MemoryPeerNetwork.snapshotSource}. A broken link drops the request. */
  askSnapshot(
    from: MemoryPeerNetwork,
    address: string,
    question: MemorySnapshotRequest,
  ): Promise<SnapshotReply> {
    const { request, timeoutMs, closed } = question;
    return new Promise((resolve, reject) => {
      const silent = (): void =>
        reject(new PeerUnresponsiveError(`member ${hexId(request.to)} sent no snapshot`));
      if (closed.aborted) return silent();
      const cancel = this.#clock.timer(timeoutMs, () => from.run(closing));
      const answer = (told: SnapshotReply | undefined): void => {
        cancel();
        closed.removeEventListener("abort", closing);
        if (told === undefined) silent();
        else resolve(told);
      };
      const closing = (): void => answer(undefined);
      closed.addEventListener("abort", closing);
      this.#dial(from, address, (network) => {
        void this.#askOf(network, from, request).then((told) =>
          this.#carry(address, from, () => answer(told)),
        );
      });
    });
  }

  /** `undefined` if no process is there or it rejects the caller. */
  async #askOf(
    network: MemoryPeerNetwork | undefined,
    caller: MemoryPeerNetwork,
    request: SnapshotRequest,
  ): Promise<SnapshotReply | undefined> {
    const { clusterId = 0, storeId } = caller.identity;
    const who = { clusterId, storeId, from: request.from, to: request.to };
    if (network === undefined || rejectionOfSnapshot(network.identity, who) !== undefined) return;
    const answer = await network.events.snapshotRequested(request);
    return network.running ? answer : undefined;
  }

  /** Calls `arrive` in the process at an address, or with `undefined` if there is none. */
  #dial(
    from: MemoryPeerNetwork,
    address: string,
    arrive: (network: MemoryPeerNetwork | undefined) => void,
  ): void {
    this.#transmit(from.address, address, () => {
      const network = this.#networks.get(address);
      if (network?.running === true) network.run(() => arrive(network));
      else arrive(undefined);
    });
  }

  /** Runs `arrive` in a process, unless the link is broken by then. */
  #carry(
    from: string,
    to: MemoryPeerNetwork,
    arrive: () => void,
    messages?: readonly PeerMessage[],
  ): void {
    this.#transmit(from, to.address, () => to.run(arrive), messages);
  }

  #transmit(from: string, to: string, arrive: () => void, messages?: readonly PeerMessage[]): void {
    const { carry = (_from, _to, later) => this.#eventLoop.defer(later) } = this.#options;
    if (this.#isCutHere(from, to)) return;
    const arrives = (): void => {
      if (!this.#isCutHere(from, to)) arrive();
    };
    carry(from, to, arrives, messages);
  }

  #refreshLinks(network: MemoryPeerNetwork): void {
    for (const link of [...network.links.values()]) {
      const current = network.links.get(link.profile.id) === link;
      if (network.running && current) this.#refreshLink(network, link);
    }
  }

  #refreshLink(network: MemoryPeerNetwork, link: MemoryLink): void {
    if (!this.#isCut(network.address, link.addresses.current)) this.#checkConnection(network, link);
    if (link.connectedTo === undefined && network.links.has(link.profile.id)) {
      this.#connect(network, link);
    }
  }

  /**
   * Reports the end of the connected process, and of a connection that the handshake would reject
   * now.
   */
  #checkConnection(network: MemoryPeerNetwork, link: MemoryLink): void {
    const { id } = link.profile;
    const { current } = link.addresses;
    const there = this.#networks.get(current);
    const answering = there?.running === true ? there : undefined;
    const isRejected =
      answering !== undefined &&
      rejectionOfResponse(network.identity, link.profile, answering.identity) !== undefined;
    const hasEnded = link.connectedTo !== answering || link.generation !== answering?.generation;
    if (link.connectedTo !== undefined && (hasEnded || isRejected)) {
      link.connectedTo = undefined;
      network.run(() => network.events.disconnected(id));
    }
    const bootId = answering?.identity.bootId;
    if (link.bootId !== undefined && link.bootId !== bootId && !link.goneReported) {
      link.goneReported = true;
      network.run(() => network.events.gone(id));
    }
    const isMute = answering === undefined || !this.isConnectedFrom(current, network);
    if (link.isUnknown && isMute) network.forget(id);
  }

  /** Connects to the first address where the peer responds. */
  #connect(network: MemoryPeerNetwork, link: MemoryLink): void {
    const { id } = link.profile;
    const { current, all } = link.addresses;
    const address = [current, ...all].find((each) => this.#responses(network, link, each));
    const answering = address === undefined ? undefined : this.#networks.get(address);
    if (address === undefined || answering === undefined) return;
    link.addresses.setCurrent(address);
    link.connectedTo = answering;
    link.generation = answering.generation;
    const { identity } = answering;
    const { bootId: found } = identity;
    const isAnother = link.bootId !== undefined && link.bootId !== found;
    if (isAnother && !link.goneReported) network.run(() => network.events.gone(id));
    link.bootId = found;
    link.goneReported = false;
    answering.welcome(network.identity);
    network.run(() => network.events.connected(id, identity, address));
  }

  /** Whether the expected peer can be reached at an address. */
  #responses(network: MemoryPeerNetwork, link: MemoryLink, address: string): boolean {
    const there = this.#networks.get(address);
    if (there?.running !== true || this.#isCut(network.address, address)) return false;
    return this.#rejection(network, link, there) === undefined;
  }

  #rejection(
    network: MemoryPeerNetwork,
    link: MemoryLink,
    answering: MemoryPeerNetwork,
  ): string | undefined {
    return (
      rejectionOfCaller(answering.identity, network.identity) ??
      rejectionOfResponse(network.identity, link.profile, answering.identity)
    );
  }

  #isCut(a: string, b: string): boolean {
    return this.#isCutHere(a, b) || this.#options.isCut?.(a, b) === true;
  }

  #isCutHere(a: string, b: string): boolean {
    return this.#cuts.size > 0 && this.#cuts.has(pairOf(a, b));
  }
}

function pairOf(a: string, b: string): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}
