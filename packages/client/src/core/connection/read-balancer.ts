import type { PointQuery, RangeQuery } from "@holdfast/protocol/commands";
import type { Millis, Revision } from "@holdfast/protocol/runtime";
import { hasCode } from "../base/request-error.ts";
import { type CallConstraints, same, TIMEOUT_MS_MAX } from "../calls/call.ts";
import type { ReadResponse } from "../calls/operation-response.ts";
import type { NodeResilience } from "./resilience.ts";
import { SessionClient } from "./session-client.ts";

/** A connection to one node, for serializable reads. */
interface Reader {
  readonly address: string;
  readonly session: SessionClient;
  /** The number of reads that it has served. */
  reads: number;
  /** The moving average of read latency, in ms. */
  latencyMs: Millis | undefined;
}

/**
 * A client's first serializable reads, up to this number, use its session. Only a client with more
 * connects to further nodes.
 */
const READS_WITHOUT_BALANCE = 8;
/** The weight of the last read in the average. */
const LATENCY_WEIGHT = 0.2;
/**
 * The smallest share of a node, relative to the fastest one. It is above 0, because only reads
 * measure the latency.
 */
const SHARE_MIN = 0.05;
/** If a node does not reply for this long, in ms, its reads move to the client's session. */
const STALL_MS = 1000;
/** The reconnect backoff for a node, in ms. */
const BACKOFF_MS = { min: 50, max: 4000 } as const;

/**
 * Spreads serializable reads over the nodes in the client's zone, or over all nodes if none is
 * there. The reads of one event-loop iteration go to the same node. A slower node gets fewer of
 * them, and one that the client avoids gets none. If a node fails, the client's session retries its
 * reads on the node to which it is connected.
 */
export class ReadBalancer {
  readonly #main: SessionClient;
  readonly #zone: string;
  #addresses: readonly string[] = [];
  #readers: readonly Reader[] = [];
  #reads = 0;
  #isClosed = false;
  /** The choice for this event-loop iteration. */
  #choice: { readonly reader: Reader | undefined } | undefined;
  /** The latest revision in any result of a serializable read. */
  #seen: Revision = 0;

  constructor(main: SessionClient, zone: string) {
    this.#main = main;
    this.#zone = zone;
  }

  /** What this client has measured at a node. */
  measured(address: string): Pick<NodeResilience, "reads" | "readMs"> {
    const reader = this.#readers.find((one) => one.address === address);
    return { reads: reader?.reads ?? 0, readMs: reader?.latencyMs };
  }

  /**
   * Serves a query. If a node has not applied the latest revision that this client has seen,
   * another node is asked.
   */
  async read<Result>(
    query: PointQuery | RangeQuery,
    terms: CallConstraints,
    toResult: (response: ReadResponse) => Result,
  ): Promise<Result> {
    const response = await this.#read(query, { ...terms, needsQuorum: false, serializable: true });
    this.#seen = Math.max(this.#seen, response.revision);
    return toResult(response);
  }

  async #read(query: PointQuery | RangeQuery, terms: CallConstraints): Promise<ReadResponse> {
    const { clock } = this.#main.deps;
    const reader = this.#choose();
    const startedAt = clock.now();
    if (reader !== undefined) {
      try {
        const seen = Math.max(this.#seen, this.#main.latestRevision);
        const response = await reader.session.read(query, terms, same);
        const ms = clock.now() - startedAt;
        note(reader, ms);
        this.#main.slowNodes.noteCall(reader.address, ms, true);
        if (response.revision >= seen) return response;
      } catch (error) {
        // `CLOSED`: the balancer has given up this node.
        if (!hasCode(error, "UNAVAILABLE", "CLOSED")) throw error;
        this.#main.slowNodes.suspect(reader.address);
      }
    }
    const timeoutMs = Math.max(1, terms.timeoutMs - (clock.now() - startedAt));
    return this.#main.read(query, { ...terms, timeoutMs }, same);
  }

  /** Forgets the nodes and the revisions of the former cluster. */
  reset(): void {
    for (const { session } of this.#readers) void session.close();
    this.#readers = [];
    this.#addresses = [];
    this.#seen = 0;
  }

  close(): void {
    this.#isClosed = true;
    for (const { session } of this.#readers) void session.close();
  }

  #choose(): Reader | undefined {
    this.#reads++;
    if (this.#isClosed || this.#reads <= READS_WITHOUT_BALANCE) return undefined;
    if (this.#choice === undefined) {
      if (this.#addresses !== this.#main.addresses) this.#update();
      this.#choice = { reader: this.#draw() };
      this.#main.deps.eventLoop.defer(() => {
        this.#choice = undefined;
      });
    }
    return this.#choice.reader;
  }

  /**
   * Picks one of the connected nodes. A node that takes twice as long gets a quarter of the reads.
   */
  #draw(): Reader | undefined {
    // What was measured before a node recovered must not limit its share afterwards.
    for (const reader of this.#readers)
      if (this.#main.slowNodes.isAvoided(reader.address)) reader.latencyMs = undefined;
    const ready = this.#readers.filter(
      ({ address, session }) =>
        session.address !== undefined && !this.#main.slowNodes.isAvoided(address),
    );
    const fastestMs = Math.min(
      ...ready.map(({ latencyMs = Number.POSITIVE_INFINITY }) => latencyMs),
    );
    const shares = ready.map(({ latencyMs }) =>
      latencyMs === undefined ? 1 : Math.max(SHARE_MIN, (fastestMs / latencyMs) ** 2),
    );
    const sum = shares.reduce((total, share) => total + share, 0);
    let left = (this.#main.deps.random.uint32() / 2 ** 32) * sum;
    return ready.find((_reader, at) => {
      left -= shares[at] ?? 0;
      return left < 0;
    });
  }

  /** Connects to new members, and closes the connections to former ones. */
  #update(): void {
    this.#addresses = this.#main.addresses;
    const members = this.#main.members.filter(({ address }) => this.#addresses.includes(address));
    const near = members.filter(({ zone }) => zone !== "" && zone === this.#zone);
    const wanted = (near.length > 0 ? near : members).map(({ address }) => address);
    for (const { address, session } of this.#readers) {
      if (!wanted.includes(address)) void session.close();
    }
    this.#readers = wanted.map(
      (address) =>
        this.#readers.find((reader) => reader.address === address) ?? this.#connect(address),
    );
  }

  #connect(address: string): Reader {
    const { deps, limits, cluster } = this.#main;
    const session = new SessionClient(deps, {
      addresses: [address],
      limits: { ...limits, addressesMax: 1, stallMs: STALL_MS, backoffMs: BACKOFF_MS },
      repeatsCalls: false,
      cluster,
    });
    // It fails only if the node rejects this client permanently, or the client is closed.
    session.open({ timeoutMs: TIMEOUT_MS_MAX }).catch(() => undefined);
    return { address, session, reads: 0, latencyMs: undefined };
  }
}

function note(reader: Reader, ms: Millis): void {
  const { latencyMs = ms } = reader;
  reader.reads++;
  // Clocks may not advance during a short read.
  reader.latencyMs = Math.max(0.01, latencyMs + LATENCY_WEIGHT * (ms - latencyMs));
}
