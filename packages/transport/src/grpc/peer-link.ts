import {
  type BootId,
  backoffMs,
  type Clock,
  hexId,
  type Logger,
  messageOf,
  type Random,
} from "@holdfast/base";
import type { MemberProfile } from "@holdfast/raft";
import { rejectionOfResponse, sameTimings } from "../handshake.ts";
import type { PeerMessage } from "../interface/peer-messages.ts";
import type { PeerEvents, PeerIdentity, PeerTarget } from "../interface/peer-network.ts";
import { isPeerAddress, PeerAddresses } from "../peer-address.ts";
import type { PeerLimits } from "../peer-limits.ts";
import { newPeerCounters, type PeerCounters, type PeerStats } from "../peer-stats.ts";
import { encodeIdentity } from "./identity-codec.ts";
import { actionAfterProbe, type DialReport, dialReport } from "./link-policy.ts";
import { type ConnectionEnd, PeerConnection, type PeerConnectionDeps } from "./peer-connection.ts";
import { RedialTimer } from "./redial-timer.ts";
import { SideConnection, usesSideConnection } from "./side-connection.ts";
import { type Dial, type ProbeResponse, probe, probeTimeoutReason } from "./tcp-probe.ts";

export interface PeerLinkDeps {
  readonly identity: () => PeerIdentity;
  readonly events: PeerEvents;
  readonly limits: PeerLimits;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Opens the TCP connections for probes, instead of `net.connect`. */
  readonly dial?: Dial | undefined;
  /** Opens the TCP connections for HTTP/2, instead of `net.connect`. */
  readonly connect?: Dial | undefined;
}

/** The peer's last known process, whichever side dialed. */
interface KnownProcess {
  readonly bootId: BootId;
  /** The address where it was reached, or that it announced. */
  address: string;
  isReportedGone: boolean;
}

/** Interval between log lines about dropped messages, in ms. */
const DROP_LOG_MS = 1_000;

/**
 * Keeps one peer connected and detects its process exiting (decision 31).
 *
 * 1. At most one of these exists: a connection, an attempt to connect, a timer for the next dial.
 * 2. Each `connected` is followed by one `disconnected`, which comes before a `gone`.
 * 3. `gone` is reported at most once between two connections, and only for a process whose boot id
 * is known: its address refuses a connection, or another boot id identifies itself as the same
 * member. A missing response proves nothing.
 * 4. After a failed dial the link tries the member's next address. It starts with the one that
 * responded last.
 *
 * `link-policy.ts` decides what follows a probe or a failed dial.
 */
export class PeerLink {
  readonly #deps: PeerLinkDeps;
  #profile: MemberProfile;
  readonly #addresses: PeerAddresses;
  readonly #counters: PeerCounters = newPeerCounters();
  #connection: PeerConnection | undefined;
  /** Set once the connection has completed its handshake. */
  #handshake: { readonly peer: PeerIdentity; readonly at: number } | undefined;
  readonly #side = new SideConnection();
  #probing = false;
  readonly #redial: RedialTimer;
  /** The number of TCP probes that have checked the current attempt. */
  #probes = 0;
  #closed = false;
  #process: KnownProcess | undefined;
  /** The failure of each address since the last connection, or since all had failed. */
  #failures: readonly string[] = [];
  #lastReport: DialReport | undefined;
  /** Until this time, a peer that has never connected may still be starting. */
  readonly #expectedBy: number;
  #warnedTimings: BootId | undefined;
  #dropLogAt = 0;

  constructor(profile: PeerTarget, deps: PeerLinkDeps) {
    this.#profile = profile;
    this.#addresses = new PeerAddresses(profile);
    this.#deps = {
      ...deps,
      logger: deps.logger.child({ peer: profile.name, member: hexId(profile.id) }),
    };
    this.#expectedBy = deps.clock.now() + deps.limits.firstContactMs;
    this.#redial = new RedialTimer(deps.clock, deps.random, deps.limits, () => this.dial());
  }

  get profile(): MemberProfile {
    return this.#profile;
  }

  get #connected(): boolean {
    return this.#handshake !== undefined;
  }

  /** The address of the connection or of the next dial. */
  get address(): string {
    return this.#addresses.current;
  }

  /**
   * Takes new addresses for the same store. An open connection stays, unless the handshake would
   * reject it now: the cluster version may have risen since then.
   */
  update(profile: PeerTarget): void {
    const isMoved = profile.peerAddress !== this.#profile.peerAddress;
    this.#profile = profile;
    this.#addresses.setKnown(profile);
    if (isMoved) this.#tryFirst(profile.peerAddress);
    const rejection = this.#handshake && this.#rejectionOf(this.#handshake.peer);
    if (rejection === undefined) return;
    this.#drop(rejection);
    this.#redial.start();
  }

  stats(): PeerStats {
    const { bytesSent, bytesReceived, messagesSent, messagesDropped, connections } = this.#counters;
    return {
      member: this.#profile.id,
      connected: this.#connected,
      bytesSent,
      bytesReceived,
      messagesSent,
      messagesDropped,
      reconnects: Math.max(0, connections - 1),
      queuedBytes: this.#connection?.queuedBytes ?? 0,
    };
  }

  /** Counts a frame from the peer. */
  countReceived(bytes: number): void {
    this.#counters.bytesReceived += bytes;
  }

  /** Starts a connection attempt if there is neither a connection nor an attempt. */
  dial(): void {
    if (this.#closed || this.#connection !== undefined) return;
    this.#redial.stop();
    const { name, peerAddress } = this.#deps.identity();
    if (peerAddress.split(",").includes(this.address)) {
      // After a rebuild, this node's former member is still in the membership. Any other member
      // with this address has moved.
      if (this.#profile.name === name) this.#addresses.fail();
      else this.#failed("that address belongs to this node");
      this.#redial.start();
    } else this.#probe();
  }

  send(messages: readonly PeerMessage[]): void {
    const main = this.#connected ? this.#connection : undefined;
    if (!messages.some(usesSideConnection)) return this.#sendOn(main, messages);
    if (main && this.#handshake)
      this.#side.open(this.#handshake.peer, () => this.#connectionDeps());
    this.#sendOn(this.#side.ready ?? main, messages.filter(usesSideConnection));
    this.#sendOn(
      main,
      messages.filter((message) => !usesSideConnection(message)),
    );
  }

  #sendOn(connection: PeerConnection | undefined, messages: readonly PeerMessage[]): void {
    const dropped = connection?.send(messages) ?? messages.length;
    if (dropped === 0) return;
    this.#counters.messagesDropped += dropped;
    if (connection === undefined) return;
    const now = this.#deps.clock.now();
    if (now < this.#dropLogAt) return;
    this.#dropLogAt = now + DROP_LOG_MS;
    const { messagesDropped } = this.#counters;
    this.#deps.logger.warn(
      { code: "peer-queue-full", dropped, messagesDropped },
      "peer queue full; messages dropped",
    );
  }

  /**
   * Why a caller with the peer's identity is rejected; `undefined` if it is not. A copy of the
   * peer's directory must not displace the connected process. If that process has exited, its
   * connection soon breaks or misses a ping, and the caller's next attempt succeeds.
   */
  rejectionOfRival({ name, bootId }: PeerIdentity): string | undefined {
    if (this.#handshake === undefined || this.#handshake.peer.bootId === bootId) return undefined;
    return `another process of ${name} is still connected at ${this.address}: if that lasts, two nodes are using copies of the same data directory`;
  }

  /**
   * Call this when the peer has opened a stream and identified itself. It is alive, so a waiting
   * dial starts immediately.
   */
  introducedItself(identity: PeerIdentity): void {
    const address = isPeerAddress(identity.peerAddress)
      ? identity.peerAddress
      : this.#profile.peerAddress;
    this.#noteProcess(identity, address);
    this.#addresses.announce(address);
    this.#tryFirst(address);
  }

  /**
   * Call this when a stream that the peer had opened has broken. Checks whether its process still
   * listens.
   */
  incomingStreamBroke(bootId: BootId): void {
    if (this.#closed || bootId !== this.#process?.bootId) return;
    if (this.#connected) this.#probe();
    else if (this.#redial.isPending) this.dial();
  }

  /** Closes the link. Messages of this event-loop iteration are still sent. */
  close(): Promise<void> {
    this.#closed = true;
    this.#side.close();
    if (this.#connected) this.#reportDisconnected("no longer a peer");
    this.#redial.stop();
    const connection = this.#connection;
    this.#connection = undefined;
    return connection?.finish() ?? Promise.resolve();
  }

  /** Dials this address next, unless there is a connection or an attempt. */
  #tryFirst(address: string): void {
    if (this.#connection !== undefined) return;
    this.#addresses.setCurrent(address);
    if (this.#redial.isPending) this.dial();
  }

  #probe(): void {
    if (this.#probing) return;
    this.#probing = true;
    const { limits, clock, logger, dial } = this.#deps;
    const { address } = this;
    void probe({ address, timeoutMs: limits.probeTimeoutMs, clock, dial })
      .catch((failure: unknown): ProbeResponse => {
        logger.error({ address, reason: messageOf(failure) }, "cannot connect to peer");
        return "silent";
      })
      .then((response) => {
        this.#probing = false;
        if (!this.#closed) this.#probed(address, response);
      });
  }

  #probed(address: string, response: ProbeResponse): void {
    if (response === "refused") {
      if (this.#connection !== undefined) this.#drop("connection refused");
      if (address === this.#process?.address) this.#reportGone();
    }
    const pending = this.#connection === undefined ? "disconnected" : "handshaking";
    const state = this.#connected ? "connected" : pending;
    switch (actionAfterProbe({ response, state, isCurrentAddress: address === this.address })) {
      case "none":
        return;
      case "probe-again":
        return this.#probeIfSlow();
      case "dial-new-address":
        return this.dial();
      case "connect":
        return this.#connect();
      case "back-off":
        this.#failed(response === "refused" ? "connection refused" : probeTimeoutReason(address));
        return this.#redial.start();
    }
  }

  #connectionDeps(): PeerConnectionDeps {
    const { address } = this;
    const identity = encodeIdentity(this.#deps.identity());
    return { ...this.#deps, address, identity, counters: this.#counters };
  }

  #connect(): void {
    const connection = new PeerConnection(this.#connectionDeps(), {
      answered: (peer) => this.#answered(peer),
      ready: (peer) => this.#ready(peer),
      closed: (end) => this.#lost(end),
    });
    this.#connection = connection;
    this.#probes = 0;
    connection.open();
    this.#probeIfSlow();
  }

  /**
   * A dying process may accept a connection without ever responding. A slow attempt is therefore
   * checked with TCP probes. Their interval grows, because a paused process has to accept every
   * probe when it resumes.
   */
  #probeIfSlow(): void {
    const connection = this.#connection;
    if (connection === undefined || this.#connected) return;
    const { clock, limits } = this.#deps;
    const waitMs = backoffMs(this.#probes++, limits.redialMs, limits.redialMsMax);
    clock.timer(waitMs, () => {
      const undecided = this.#connection === connection && !this.#connected;
      if (undecided && !this.#closed) this.#probe();
    });
  }

  #rejectionOf(peer: PeerIdentity): string | undefined {
    return rejectionOfResponse(this.#deps.identity(), this.#profile, peer);
  }

  #answered(peer: PeerIdentity): string | undefined {
    const rejection = this.#rejectionOf(peer);
    if (rejection === undefined) {
      const known = this.#noteProcess(peer, this.address);
      known.address = this.address;
    } else if (this.#process?.address === this.address && this.#process.bootId !== peer.bootId) {
      // Another process has the address, so the peer's process no longer listens there.
      this.#reportGone();
    }
    return rejection;
  }

  #ready(peer: PeerIdentity): void {
    this.#handshake = { peer, at: this.#deps.clock.now() };
    if (this.#process !== undefined) this.#process.isReportedGone = false;
    this.#redial.shortenBackoff();
    this.#addresses.setCurrent(this.address);
    this.#failures = [];
    this.#lastReport = undefined;
    this.#counters.connections += 1;
    this.#warnOfTimings(peer);
    this.#deps.logger.info({ code: "peer-connected", bootId: peer.bootId }, "peer connected");
    this.#deps.events.connected(this.#profile.id, peer, this.address);
  }

  /** Call this when the connection has ended although this link did not close it. */
  #lost({ reason, rejected }: ConnectionEnd): void {
    this.#connection = undefined;
    if (!this.#connected) {
      const haveAllFailed = this.#failed(reason);
      if (rejected && haveAllFailed) this.#redial.lengthenBackoff();
      this.#redial.start();
      return;
    }
    const steady = this.#resetBackoffIfSteady();
    // Dial before the event, so that the dial does not wait for the replica.
    if (steady) this.dial();
    else this.#redial.start();
    this.#reportDisconnected(reason);
  }

  /** Closes a connection that is no longer useful. */
  #drop(reason: string): void {
    this.#side.close();
    this.#connection?.close();
    this.#connection = undefined;
    if (!this.#connected) return;
    this.#resetBackoffIfSteady();
    this.#reportDisconnected(reason);
  }

  #reportDisconnected(reason: string): void {
    this.#handshake = undefined;
    this.#deps.logger.info({ code: "peer-disconnected", reason }, "peer disconnected");
    this.#deps.events.disconnected(this.#profile.id);
  }

  /**
   * Whether the connection lasted long enough to redial immediately. Otherwise a connection that
   * always breaks would cause a busy loop.
   */
  #resetBackoffIfSteady(): boolean {
    const { clock, limits } = this.#deps;
    const isSteady =
      this.#handshake !== undefined && clock.now() - this.#handshake.at >= limits.steadyMs;
    if (isSteady) this.#redial.resetBackoff();
    return isSteady;
  }

  /**
   * Records a failure of the current address. Once all addresses have failed, logs all failures and
   * returns true.
   */
  #failed(reason: string): boolean {
    this.#side.close();
    this.#failures = [...this.#failures, `${this.address}: ${reason}`];
    if (!this.#addresses.fail()) return false;
    this.#logOnce(this.#failures.join("; "));
    this.#failures = [];
    return true;
  }

  #logOnce(reason: string): void {
    const { clock, logger } = this.#deps;
    const mayBeStarting = this.#counters.connections === 0 && clock.now() < this.#expectedBy;
    const report = dialReport({ reason, mayBeStarting, lastReport: this.#lastReport });
    if (report === undefined) return;
    this.#lastReport = report;
    if (report.level === "info")
      logger.info({ code: "waiting-for-peer", reason }, "waiting for peer");
    else
      logger.warn(
        { code: "peer-not-connected", event: "connection", reason },
        "peer is not connected",
      );
  }

  /** A new boot id means that the peer's earlier process has exited. */
  #noteProcess({ bootId }: PeerIdentity, address: string): KnownProcess {
    if (this.#process?.bootId === bootId) return this.#process;
    if (this.#connected) {
      this.#drop("another process has identified itself as the peer");
      this.#redial.start();
    }
    this.#reportGone();
    this.#process = { bootId, address, isReportedGone: false };
    return this.#process;
  }

  #reportGone(): void {
    if (this.#process === undefined || this.#process.isReportedGone) return;
    this.#process.isReportedGone = true;
    this.#side.close();
    this.#deps.logger.info({ bootId: this.#process.bootId }, "peer process has exited");
    this.#deps.events.gone(this.#profile.id);
  }

  #warnOfTimings(peer: PeerIdentity): void {
    const own = this.#deps.identity();
    if (sameTimings(own, peer) || this.#warnedTimings === peer.bootId) return;
    this.#warnedTimings = peer.bootId;
    const { heartbeatMs, electionTimeoutMs } = peer;
    this.#deps.logger.warn(
      {
        heartbeatMs,
        electionTimeoutMs,
        ownHeartbeatMs: own.heartbeatMs,
        ownElectionTimeoutMs: own.electionTimeoutMs,
      },
      "the peer's heartbeat interval or election timeout differs from this node's: use the same raft settings in all cluster files",
    );
  }
}
