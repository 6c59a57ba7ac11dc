import { type MemberId, type Millis, RepeatedTask } from "@holdfast/base";
import {
  DEFAULT_KEYSPACE,
  isChanging,
  type KeyspaceHost,
  type KeyspaceState,
  type Keyspaces,
  type KnownCatalogue,
  type NodeLinks,
  START_PROGRESS,
  type SystemGroup,
} from "@holdfast/keyspaces";
import { isReserved } from "@holdfast/raft";
import { isStandby, type Replica, type ReplicaStatus } from "@holdfast/replica";
import type { NamedKeyspaces } from "./named-keyspaces.ts";

/** The interval at which a starting node reviews its replicas, in ms. */
const REVIEW_MS: Millis = 200;
/** The timeout of the read with which a replica catches up, in ms. */
const CATCH_UP_MS: Millis = 10_000;
/** How long a check waits for these reads, and a node for the receipt of its progress, in ms. */
const WAIT_MS: Millis = 500;
/** The interval at which a starting node logs its progress, in ms. */
const LOG_MS: Millis = 10_000;

interface ReadinessDeps {
  readonly system: SystemGroup;
  readonly links: NodeLinks;
  readonly catalogue: KnownCatalogue;
  readonly keyspaces: Keyspaces;
  readonly named: NamedKeyspaces;
}

/**
 * Follows the start of a node until each of its replicas has caught up and has its vote (decision
 * 72). Later moves and failures of named keyspaces do not take the node out of service.
 */
export class Readiness {
  readonly #deps: ReadinessDeps;
  readonly #host: KeyspaceHost;
  readonly #reviews: RepeatedTask;
  readonly #announcements: RepeatedTask;
  readonly #caughtUp = new WeakSet<Replica>();
  readonly #reads = new Map<Replica, Promise<unknown>>();
  /** The sequence number that each connected node has received. */
  readonly #announced = new Map<MemberId, number>();
  /** The progress of each unfinished replica, by the name of its keyspace. */
  #waiting = new Map([[DEFAULT_KEYSPACE, "the replica is opening"]]);
  #sequence = 0;
  #loggedAt: Millis;
  #hasReplacedStore = false;

  constructor(deps: ReadinessDeps, host: KeyspaceHost) {
    const { system, links } = deps;
    this.#deps = deps;
    this.#host = host;
    this.#loggedAt = host.clock.now();
    this.#reviews = new RepeatedTask(host.clock, () => (this.#review() ? undefined : REVIEW_MS));
    this.#announcements = new RepeatedTask(host.clock, () => this.#announce());
    links.onConnected((peer) => {
      this.#announced.delete(peer);
      this.#announcements.wake();
    });
    system.onChange(() => {
      const { membership, memberId } = system.replica.status();
      if (membership.promotions.some(({ learner, replaces }) => learner === memberId && replaces))
        this.#hasReplacedStore = true;
      this.#reviews.wake();
    });
  }

  /** Describes what the node waits for; `undefined` if its start is complete. */
  get progress(): string | undefined {
    return [...this.#waiting].map(([name, why]) => `${name}: ${why}`).join("; ") || undefined;
  }

  /** Returns the current {@link progress}. Without a leader of `default`, other checks fail. */
  async check(): Promise<string | undefined> {
    if (this.#review()) return undefined;
    const { leader } = this.#deps.system.replica.status();
    if (leader === undefined && this.#waiting.size === 1 && this.#waiting.has(DEFAULT_KEYSPACE))
      return undefined;
    await new Promise<void>((resume) => {
      const cancel = this.#host.clock.timer(WAIT_MS, resume);
      void Promise.all(this.#reads.values()).then(cancel).then(resume);
    });
    this.#review();
    return this.progress;
  }

  stop(): void {
    void this.#reviews.stop();
    void this.#announcements.stop();
  }

  /** Returns whether the start is complete. */
  #review(): boolean {
    if (this.#waiting.size === 0) return true;
    const { system, catalogue, keyspaces } = this.#deps;
    const before = [...this.#waiting.keys()].join();
    const ofDefault =
      this.#progressOf(system.replica) ??
      (catalogue.follow() ? undefined : "the catalogue is changing");
    this.#waiting = new Map(ofDefault === undefined ? [] : [[DEFAULT_KEYSPACE, ofDefault]]);
    for (const keyspace of keyspaces.list()) {
      const why = this.#progressOfNamed(keyspace);
      if (why !== undefined) this.#waiting.set(keyspace.name, why);
    }
    if (before !== [...this.#waiting.keys()].join()) {
      this.#sequence++;
      this.#announcements.wake();
    }
    this.#log();
    return this.#waiting.size === 0;
  }

  #progressOfNamed({ id, members, founders }: KeyspaceState): string | undefined {
    const { named, links, system } = this.#deps;
    const self = this.#host.self.name;
    const group = links.group(id);
    const isKnown = group.leader !== undefined || links.nodes.every(({ report }) => report);
    if (founders === undefined) return undefined;
    // The group may still count on a former store of this node, which the catalogue no longer
    // lists.
    if (!isKnown) return "the other nodes have not reported their replicas";
    if (members.every(({ node }) => node !== self)) return undefined;
    const replica = named.get(id)?.replica;
    if (replica === undefined)
      return group.replicas.get(self)?.problem?.text ?? "the replica is not running yet";
    // A node with its data cannot do more for a keyspace whose other nodes are down.
    if (replica.isServing && replica.status().lacksQuorum && hasItsRole(replica.status()))
      return undefined;
    const mayHaveCopy = ({ node, role }: KeyspaceState["members"][number]): boolean =>
      role !== "joining" &&
      system.membership.profiles.some((one) => one.name === node && !isReserved(one));
    // Only a restore brings back a keyspace that a recovery has left without any copy.
    const isLost = system.generation.current?.abandoned.includes(id) && !members.some(mayHaveCopy);
    return isLost ? undefined : this.#progressOf(replica);
  }

  #progressOf(replica: Replica): string | undefined {
    const status = replica.status();
    const { memberId, leader, notServingReason, applied } = status;
    if (memberId === undefined || leader === undefined) return notServingReason ?? "no leader";
    if (!this.#caughtUp.has(replica)) {
      this.#catchUp(replica);
      return `the replica is catching up, and has applied ${applied} entries`;
    }

    return !hasItsRole(status) || isChanging(status)
      ? "the replica is waiting to become a voter"
      : undefined;
  }

  #catchUp(replica: Replica): void {
    if (this.#reads.has(replica)) return;
    const read = replica
      .barrier({ deadline: this.#host.clock.now() + CATCH_UP_MS })
      .then(
        () => {
          this.#caughtUp.add(replica);
          this.#reviews.wake();
        },
        () => undefined,
      )
      .finally(() => this.#reads.delete(replica));
    this.#reads.set(replica, read);
  }

  #log(): void {
    const { clock, logger, self } = this.#host;
    const { progress } = this;
    if (progress === undefined) {
      if (this.#hasReplacedStore)
        logger.info(
          { code: "rejoin-finished", event: "member" },
          `${self.name} has finished rejoining`,
        );
    } else if (
      clock.now() - this.#loggedAt >= LOG_MS &&
      this.#deps.system.replica.status().leader
    ) {
      this.#loggedAt = clock.now();
      logger.info({ progress }, "the node is not ready yet");
    }
  }

  /** Tells each node, including this one. A lost message is repeated. */
  #announce(): Millis | undefined {
    const { links, system } = this.#deps;
    const sequence = this.#sequence;
    const progress = { bootId: system.bootId, sequence, waitsFor: [...this.#waiting.keys()] };
    const uninformed = links.nodes.filter(({ id }) => this.#announced.get(id) !== sequence);
    for (const { id } of uninformed) {
      links.requests.request(id, START_PROGRESS, progress, CATCH_UP_MS).then(
        () => this.#announced.set(id, sequence),
        () => undefined,
      );
    }
    return uninformed.length > 0 ? WAIT_MS : undefined;
  }
}

/** Whether a member votes or is a standby, and its group no longer needs the store before it. */
function hasItsRole({ membership, memberId }: ReplicaStatus): boolean {
  if (memberId === undefined || membership.outgoing.length > 0) return false;
  return membership.voters.includes(memberId) || isStandby(membership, memberId);
}
