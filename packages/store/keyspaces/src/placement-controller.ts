import {
  type ClusterId,
  type MemberId,
  type Millis,
  messageOf,
  RepeatedTask,
} from "@holdfast/base";
import { isReserved } from "@holdfast/raft";
import { type HealingView, NoLeaderError, type Replica, stableMs } from "@holdfast/replica";
import { type Catalogue, encodeCatalogue, withKeyspace } from "./catalogue.ts";
import {
  type CatalogueRequest,
  CHANGE_CATALOGUE,
  changeCatalogue,
  RELEASE_NAME,
} from "./change-catalogue.ts";
import type { NodeView } from "./choose-nodes.ts";
import { CHANGE_GROUP } from "./group-requests.ts";
import type { KeyspaceHost } from "./keyspace-host.ts";
import type { KnownCatalogue } from "./known-catalogue.ts";
import type { NodeLinks } from "./node-links.ts";
import { type Move, type PlacementView, reviewPlacement } from "./review-placement.ts";
import type { SystemGroup } from "./system-group.ts";

/** The interval at which the controller reviews the placement, in ms. */
const REVIEW_MS: Millis = 1_000;
/** The pause after moves, in which their reports arrive, in ms. */
const AFTER_MOVES_MS: Millis = 250;
/** The longest pause between two transfers of a keyspace's leadership, in ms. */
const TRANSFER_PAUSE_MS_MAX = 300_000;
/** A move waits at most this long for the writes of the replica that leaves, in ms. */
const LAST_WRITES_MS_MAX: Millis = 10_000;
/** A keyspace avoids a node on which its replica has failed for this many times `deadAfterMs`. */
const AVOIDED_DEAD_TIMES = 5;

/**
 * Changes the catalogue and executes the moves of {@link reviewPlacement}, while this node leads
 * the system group. It uses the observations of that group's healing (decision 37).
 */
export class PlacementController {
  readonly #group: SystemGroup;
  readonly #catalogue: KnownCatalogue;
  readonly #links: NodeLinks;
  readonly #host: KeyspaceHost;
  readonly #steps: RepeatedTask;
  /** The last transfer of each leadership, and the pause after it. */
  readonly #transfers = new Map<
    ClusterId,
    { readonly at: Millis; readonly to: number; readonly pauseMs: Millis }
  >();
  /** When a node has last reported a lasting failure of its replica of a keyspace. */
  readonly #failedAt = new Map<string, Millis>();
  /** The nodes of each keyspace, and since when this node has known them. */
  #placements = new Map<ClusterId, { readonly nodes: string; readonly at: Millis }>();
  #isRunning = false;

  constructor(group: SystemGroup, catalogue: KnownCatalogue, links: NodeLinks, host: KeyspaceHost) {
    this.#group = group;
    this.#catalogue = catalogue;
    this.#links = links;
    this.#host = host;
    this.#steps = new RepeatedTask(host.clock, () => this.#step());
    catalogue.onChange(() => this.#notePlacements());
    for (const declared of [CHANGE_CATALOGUE, RELEASE_NAME])
      links.requests.handle(declared, (request, { deadline }) => this.#serve(request, deadline));
  }

  /** Call this after a change of the catalogue or a report. */
  changed(): void {
    // An operator waits for a new keyspace. Everything else can wait for the next review.
    const isUrgent = this.#catalogue.current.keyspaces.some(
      ({ founders }) => founders === undefined,
    );
    if (isUrgent || !this.#isRunning) this.#steps.wake();
    this.#isRunning = true;
  }

  explain(): readonly string[] {
    const view = this.#view();
    return view === undefined || view.catalogue.keyspaces.length === 0
      ? []
      : reviewPlacement(view).decisions;
  }

  /** A step that is in progress writes no files, so this does not wait for it. */
  stop(): void {
    void this.#steps.stop();
  }

  get #system(): Replica {
    return this.#group.replica;
  }

  async #serve(request: CatalogueRequest, deadline: Millis): Promise<string> {
    await this.#system.barrier({ deadline });
    const view = this.#catalogue.follow() ? this.#view(false) : undefined;
    if (view === undefined) throw busy();
    const changed = changeCatalogue(view.catalogue, request, view.nodes);
    if (changed !== view.catalogue) {
      await this.#commit(changed);
      const subject = subjectOf(request, view.catalogue);
      this.#host.logger.info(
        { code: "keyspace-changed", event: "keyspace", action: request.kind, subject },
        describe(request, subject),
      );
    }
    return encodeCatalogue(this.#catalogue.current);
  }

  /**
   * Call this in the event-loop iteration that has read the catalogue: the change is based on the
   * current membership.
   */
  async #commit(changed: Catalogue): Promise<void> {
    const text = encodeCatalogue({ ...changed, version: changed.version + 1 });
    if (!(await this.#system.replaceCatalogue(this.#system.status().membershipIndex, text)))
      throw busy();
    this.#catalogue.learn(text);
  }

  async #step(): Promise<Millis> {
    const { clock, logger } = this.#host;
    try {
      await this.#forgetRemovedNodes();
      if (this.#moves().length === 0) return REVIEW_MS;
      const { electionTimeoutMs } = this.#system.status();
      // A deposed leader must not move anything.
      await this.#system.barrier({ deadline: clock.now() + electionTimeoutMs });
      const moves = this.#moves();
      await Promise.all([
        this.#place(moves),
        ...moves.map((move) => this.#ask(move, 2 * electionTimeoutMs)),
      ]);
    } catch (error) {
      logger.debug({ why: messageOf(error) }, "placement controller step failed; retrying");
    }
    return AFTER_MOVES_MS;
  }

  /** A node that joins with the name of a removed one is not drained. */
  async #forgetRemovedNodes(): Promise<void> {
    const view = this.#catalogue.follow() ? this.#view() : undefined;
    if (view === undefined) return;
    const { catalogue, nodes } = view;
    const drained = catalogue.drained.filter((name) => nodes.some((node) => node.name === name));
    if (drained.length < catalogue.drained.length) await this.#commit({ ...catalogue, drained });
  }

  #moves(): readonly Move[] {
    const view = this.#catalogue.follow() ? this.#view() : undefined;
    return view === undefined ? [] : reviewPlacement(view).moves;
  }

  async #place(moves: readonly Move[]): Promise<void> {
    const changes = moves.filter((move) => "placed" in move);
    if (changes.length === 0) return;
    await this.#commit(
      changes.map(({ placed }) => placed).reduce(withKeyspace, this.#catalogue.current),
    );
    for (const { placed, text } of changes)
      this.#host.logger.info(
        { code: "replicas-placed", event: "keyspace", subject: placed.name },
        text,
      );
  }

  async #ask(move: Move, timeoutMs: Millis): Promise<void> {
    if ("placed" in move) return;
    const { keyspace, change } = move.request;
    if (change.kind === "transfer") this.#noteTransfer(keyspace, change.member);
    await this.#links.request(move.leader, CHANGE_GROUP, move.request, timeoutMs);
    this.#host.logger.info({}, move.text);
  }

  /**
   * A member with a slow disk gives its leadership away again. So the pause doubles with each
   * transfer to the same member.
   */
  #noteTransfer(keyspace: ClusterId, to: number): void {
    const at = this.#host.clock.now();
    for (const [id, transfer] of this.#transfers) {
      if (at - transfer.at > 2 * TRANSFER_PAUSE_MS_MAX) this.#transfers.delete(id);
    }
    const last = this.#transfers.get(keyspace);
    const pauseMs =
      last?.to === to ? 2 * last.pauseMs : 5 * this.#system.status().electionTimeoutMs;
    this.#transfers.set(keyspace, { at, to, pauseMs: Math.min(pauseMs, TRANSFER_PAUSE_MS_MAX) });
  }

  #notePlacements(): void {
    const at = this.#host.clock.now();
    this.#placements = new Map(
      this.#catalogue.current.keyspaces.map((keyspace) => {
        const nodes = keyspace.nodes.join();
        const known = this.#placements.get(keyspace.id);
        return [keyspace.id, known?.nodes === nodes ? known : { nodes, at }];
      }),
    );
  }

  /**
   * See {@link NodeView.failed}. The node itself forgets the failure when it deletes the replica.
   */
  #failedOn(node: string, deadAfterMs: Millis): ReadonlySet<string> {
    const now = this.#host.clock.now();
    for (const { keyspace, problem } of this.#links.recentReport(node)?.replicas ?? []) {
      if ((problem?.forMs ?? 0) >= deadAfterMs) this.#failedAt.set(`${keyspace} ${node}`, now);
    }
    for (const [key, at] of this.#failedAt) {
      if (now - at > AVOIDED_DEAD_TIMES * deadAfterMs) this.#failedAt.delete(key);
    }
    const { keyspaces } = this.#catalogue.current;
    return new Set(
      keyspaces.filter(({ id }) => this.#failedAt.has(`${id} ${node}`)).map(({ name }) => name),
    );
  }

  /**
   * Returns `undefined` unless this node leads.
   *
   * @param isCautious Whether a node that has only just connected counts as missing.
   */
  #view(isCautious = true): PlacementView | undefined {
    const healing = this.#system.healingView();
    if (healing === undefined) return undefined;
    const { membership } = this.#system.status();
    const nodes = new Map<string, NodeView>();
    for (const { id, name } of membership.profiles.filter((profile) => !isReserved(profile))) {
      const { condition, forMs } = healing.observed(id);
      const missingMs =
        isCautious || !this.#system.isConnected(id) ? missingFor(id, healing) : undefined;
      // A node that replaces its store is two members. The one that was seen later counts.
      const other = nodes.get(name);
      if (other !== undefined && (other.missingMs ?? -1) <= (missingMs ?? -1)) continue;
      nodes.set(name, {
        name,
        zone: healing.zoneOf(name),
        missingMs,
        isStable: condition === "healthy" && forMs >= stableMs(healing),
        isDegraded: healing.isDegraded?.(name),
        isReadReplica: this.#system.isReadReplica(id),
        isRemote: healing.isRemote(name),
        replicasMax: this.#links.named(name)?.report?.replicasMax,
        failed: this.#failedOn(name, healing.deadAfterMs),
        report: this.#links.recentReport(name),
      });
    }
    const now = this.#host.clock.now();
    return {
      catalogue: this.#catalogue.current,
      nodes: [...nodes.values()].sort((a, b) => (a.name < b.name ? -1 : 1)),
      isPaused: membership.healingPaused === true,
      deadAfterMs: healing.deadAfterMs,
      justPlaced: new Set(
        [...this.#placements].flatMap(([id, { at }]) =>
          now < at + LAST_WRITES_MS_MAX ? [id] : [],
        ),
      ),
      justTransferred: new Set(
        [...this.#transfers].flatMap(([id, { at, pauseMs }]) => (now < at + pauseMs ? [id] : [])),
      ),
    };
  }
}

function missingFor(id: MemberId, healing: HealingView): Millis | undefined {
  const { condition, forMs } = healing.observed(id);
  if (condition === "disconnected") return forMs;
  return healing.wasJustMissing(id) ? 0 : undefined;
}

function busy(): NoLeaderError {
  return new NoLeaderError("a leader or membership change is in progress: try again");
}

/** The name of the keyspace or node that a request changes. */
function subjectOf(request: CatalogueRequest, { keyspaces }: Catalogue): string | undefined {
  if (request.kind === "drain") return request.node;
  if (request.kind === "forget") return request.name;
  if (request.kind === "create") return request.settings.name;
  return request.kind === "abandon"
    ? undefined
    : keyspaces.find(({ id }) => id === request.id)?.name;
}

function describe(request: CatalogueRequest, name: string | undefined): string {
  if (request.kind === "drain")
    return `${name} ${request.isDrained ? "is drained" : "is accepting replicas again"}`;
  if (request.kind === "forget") return `the absent keyspace ${name} was forgotten`;
  if (request.kind === "create")
    return `keyspace ${name} was ${request.replaces ? "replaced" : "created"}`;
  if (request.kind === "abandon") return "abandoned an interrupted keyspace restore";
  return `keyspace ${name} ${request.kind === "drop" ? "was dropped" : "has new settings"}`;
}
