import type { ClusterId, Millis } from "@holdfast/base";
import { seconds } from "@holdfast/replica";
import { addVoter, adoptVoters, chooseStandbys, followRegion } from "./assign-roles.ts";
import { balanceLeaders, balanceReplicas } from "./balance.ts";
import { type Catalogue, isPlacedOn, type Keyspace, withKeyspace } from "./catalogue.ts";
import { candidates, isAvailable, type NodeView } from "./choose-nodes.ts";
import type { GroupChange, GroupRequest } from "./group-requests.ts";
import { GroupView } from "./reports.ts";

/** The controller begins no further move while this number of keyspaces move a replica. */
const MOVES_MAX = 3;
/** The same for a move that only improves the balance, so that such moves cannot block a repair. */
const BALANCING_MOVES_MAX = 2;

/** What the leader of the system group knows. */
export interface PlacementView {
  readonly catalogue: Catalogue;
  /** Sorted by name. */
  readonly nodes: readonly NodeView[];
  readonly isPaused: boolean;
  readonly deadAfterMs: Millis;
  /** The keyspaces whose leadership the controller has transferred a short time ago. */
  readonly justTransferred: ReadonlySet<ClusterId>;
  /** The keyspaces whose nodes have changed a short time ago. */
  readonly justPlaced: ReadonlySet<ClusterId>;
}

/**
 * A change of the catalogue, or a request to the leader of a keyspace. `text` describes it for
 * operators.
 */
export type Move = { readonly text: string } & (
  | { readonly placed: Keyspace }
  | { readonly leader: string; readonly request: GroupRequest }
);

export interface PlacementReview {
  /** One sentence for each decision. */
  readonly decisions: readonly string[];
  /** At most one for each keyspace. */
  readonly moves: readonly Move[];
}

/** Decides what the controller does next (decision 70). */
export function reviewPlacement(view: PlacementView): PlacementReview {
  return new Review(view).run();
}

/** Why the controller must not move anything; `undefined` if it may. */
function whyStopped({ nodes: all, isPaused }: PlacementView): string | undefined {
  if (isPaused) return "healing is paused";
  // The loss of the standby region must not stop the repairs among the voters.
  const nodes = all.filter(({ isRemote }) => !isRemote);
  const missing = nodes.filter(({ missingMs }) => missingMs !== undefined).length;
  if (3 * missing > nodes.length) {
    return `${missing} of ${nodes.length} nodes are unreachable, which is more than a third`;
  }
  const silent = nodes.find(
    ({ missingMs, report }) => missingMs === undefined && report === undefined,
  );
  return silent && `${silent.name} has not reported its replicas`;
}

class Review {
  readonly #view: PlacementView;
  readonly #groups: ReadonlyMap<Keyspace, GroupView>;
  readonly #decisions: string[] = [];
  readonly #moves: Move[] = [];
  /** With the moves so far. */
  #catalogue: Catalogue;
  #moving: number;

  constructor(view: PlacementView) {
    const { catalogue, nodes } = view;
    this.#view = view;
    this.#catalogue = catalogue;
    const groups = catalogue.keyspaces.map(
      (keyspace) => [keyspace, new GroupView(keyspace.id, nodes)] as const,
    );
    // A keyspace that lacks a voter moves before one that only leaves a drained node.
    this.#groups = new Map(groups.sort(([, a], [, b]) => a.voting.length - b.voting.length));
    this.#moving = groups.filter(
      ([keyspace, group]) => group.leader && arriving(keyspace, group).length > 0,
    ).length;
  }

  run(): PlacementReview {
    const reason = whyStopped(this.#view);
    if (reason !== undefined) this.#decisions.push(`rebalancing is suspended: ${reason}`);
    for (const [keyspace, group] of this.#groups) {
      if (this.#create(keyspace, group) || this.#assign(keyspace, group, reason !== undefined))
        continue;
      if (reason === undefined) this.#repair(keyspace, group);
    }
    if (reason === undefined && this.#moves.length === 0) this.#balance();
    if (this.#decisions.length === 0)
      this.#decisions.push(
        "all keyspaces are fully replicated, and no move would improve the balance",
      );
    return { decisions: this.#decisions, moves: this.#moves };
  }

  /**
   * Continues what an operator has begun. That moves nothing, so it also happens while healing has
   * stopped.
   */
  #create(keyspace: Keyspace, group: GroupView): boolean {
    const { nodes, isRestoring } = keyspace;
    if (keyspace.founders === undefined) {
      const founders = nodes.flatMap((name) => {
        const storeId = group.replicas.get(name)?.storeId;
        return storeId === undefined ? [] : [{ name, storeId }];
      });
      if (founders.length < nodes.length) return false;
      this.#place({ ...keyspace, founders }, `placed on ${nodes.join(", ")}`);
    } else if (isRestoring && group.isSettledOn(nodes)) {
      this.#place({ ...keyspace, isRestoring: undefined }, "all replicas have the restored data");
    } else if (
      isRestoring &&
      group.members.length < nodes.length &&
      group.isSettledOn(group.voting)
    ) {
      const node = arriving(keyspace, group).find((name) => this.#node(name));
      if (node === undefined) return false;
      this.#ask(keyspace, { kind: "add", node }, `${node} is receiving the restored data`);
    } else return false;
    return true;
  }

  /** Chooses which nodes vote and which are standbys. Returns whether the catalogue changes. */
  #assign(keyspace: Keyspace, group: GroupView, isStopped: boolean): boolean {
    if (group.leader?.isChanging !== false || keyspace.isRestoring) return false;
    const { nodes } = this.#view;
    const situation = { keyspace, group, nodes, catalogue: this.#catalogue };
    // The adoption moves nothing, so it also happens while healing has stopped.
    let next = adoptVoters(situation);
    if (!isStopped) next ??= followRegion(situation);
    if (!isStopped && this.#moving < MOVES_MAX && next === undefined) {
      next = addVoter(situation);
      if (next !== undefined) this.#moving++;
    }
    if (!isStopped) next ??= chooseStandbys(situation);
    if (next !== undefined) this.#place(next.placed, next.what);
    return next !== undefined;
  }

  #node(name: string): NodeView | undefined {
    return this.#view.nodes.find((node) => node.name === name);
  }

  #repair(keyspace: Keyspace, group: GroupView): void {
    const { leader } = group;
    if (keyspace.founders !== undefined) {
      if (leader === undefined)
        return this.#note(keyspace, "it has no leader, so its replicas cannot move");
      if (leader.isChanging) return this.#note(keyspace, "a membership change is in progress");
    }
    const abandoned = group.members.find(({ node, votes, isStandby }) => {
      if (votes || keyspace.nodes.includes(node)) return false;
      // A promotion that cannot finish would block all other changes.
      return !isPlacedOn(keyspace, node) || !(isStandby || group.replicas.get(node)?.member);
    });
    if (abandoned !== undefined) {
      if (this.#awaitsWrites(keyspace, abandoned.node, group)) return;
      return this.#ask(
        keyspace,
        { kind: "remove-learner", member: abandoned.id },
        `the learner on ${abandoned.node} is leaving`,
      );
    }
    // While a replica arrives, only that one may get another node.
    const pending = arriving(keyspace, group);
    const movable = pending.length > 0 ? pending : keyspace.nodes;
    const isRunning = (node: string): number => Number(group.voting.includes(node));
    for (const node of movable.toSorted((a, b) => isRunning(a) - isRunning(b))) {
      const why = this.#whyLeave(keyspace, node, group);
      if (why !== undefined && this.#replace(keyspace, { node, why }, group)) return;
    }
    if (leader === undefined) this.#note(keyspace, "its nodes are creating their stores");
    else this.#followCatalogue(keyspace, group);
  }

  /** Why a replica must leave its node; `undefined` if it stays for now. */
  #whyLeave(keyspace: Keyspace, name: string, group: GroupView): string | undefined {
    const { deadAfterMs, catalogue } = this.#view;
    const node = this.#node(name);
    if (node === undefined) return `${name} has left the cluster`;
    if (catalogue.drained.includes(name)) return `${name} is drained`;
    if (node.isRemote) return `${name} is not in the voting region`;
    const hasVoter = group.members.some((member) => member.node === name && member.votes);
    // It would never catch up, and would keep the other replicas and keyspaces from moving.
    if (!hasVoter && node.report?.takesWork === false)
      return `${name} is shutting down, or its disk is full`;
    const forMs = node.missingMs ?? group.replicas.get(name)?.problem?.forMs;
    if (forMs === undefined) return undefined;
    const what =
      node.missingMs === undefined
        ? `its replica on ${name} has failed`
        : `${name} has been unreachable`;
    if (forMs >= deadAfterMs) return `${what} for ${seconds(forMs)}`;
    this.#note(keyspace, `${what} for ${seconds(forMs)} of ${seconds(deadAfterMs)}`);
    return undefined;
  }

  #replace(
    keyspace: Keyspace,
    { node, why }: { node: string; why: string },
    group: GroupView,
  ): boolean {
    const { nodes } = this.#view;
    const staying = keyspace.nodes.filter((name) => name !== node);
    const isInProgress = arriving(keyspace, group).length > 0;
    // If the target of a move fails, the replica that was to leave stays, and the next review
    // decides again.
    const target =
      group.members.find((member) => member.votes && !keyspace.nodes.includes(member.node))?.node ??
      candidates(this.#catalogue, keyspace, staying, nodes).find(
        ({ name, isStable }) => isStable && name !== node,
      )?.name;
    if (target === undefined || (!isInProgress && this.#moving >= MOVES_MAX)) {
      const but =
        target === undefined
          ? "no other node is ready for the replica"
          : `${MOVES_MAX} other keyspaces must move first`;
      this.#note(keyspace, `${why}, but ${but}`);
      return false;
    }
    if (!isInProgress) this.#moving++;
    this.#place(
      { ...keyspace, nodes: [...staying, target] },
      `${target} replaces ${node}, because ${why}`,
    );
    return true;
  }

  /** Takes one step from the membership of the group towards the nodes in the catalogue. */
  #followCatalogue(keyspace: Keyspace, group: GroupView): void {
    const { members, leader, voting } = group;
    const unwanted = members.filter(({ node, votes }) => votes && !keyspace.nodes.includes(node));
    const learner = members.find(({ votes, isStandby }) => !votes && !isStandby);
    if (learner !== undefined) return this.#note(keyspace, `${learner.node} catches up`);
    if (this.#promoteStandbys(keyspace, group)) return;
    const isNew = (name: string): boolean =>
      this.#node(name) !== undefined && members.every(({ node }) => node !== name);
    const node = keyspace.nodes.find(isNew);
    if (node === undefined) {
      const standby = keyspace.standbys?.find(isNew);
      if (standby !== undefined)
        this.#ask(
          keyspace,
          { kind: "add-standby", node: standby },
          `${standby} is joining as a standby`,
        );
      return;
    }
    const leaving = unwanted.find((member) => !voting.includes(member.node)) ?? unwanted[0];
    const successor = members.find(
      (member) => !unwanted.includes(member) && voting.includes(member.node),
    );
    if (
      leaving?.id === leader?.id &&
      successor !== undefined &&
      !this.#view.justTransferred.has(keyspace.id)
    ) {
      return this.#ask(
        keyspace,
        { kind: "transfer", member: successor.id },
        `transferring leadership to ${successor.node}, because ${leaving?.node} is leaving`,
      );
    }
    if (leaving !== undefined && this.#awaitsWrites(keyspace, leaving.node, group)) return;
    this.#ask(
      keyspace,
      { kind: "add", node, replaces: leaving?.id },
      `${node} is joining as a learner`,
    );
  }

  /** Whether a replica stays for now. After its removal, its writes would get no results. */
  #awaitsWrites(keyspace: Keyspace, node: string, { replicas }: GroupView): boolean {
    if (!this.#view.justPlaced.has(keyspace.id) || !replicas.get(node)?.isInUse) return false;
    this.#note(keyspace, `${node} is completing its writes before leaving`);
    return true;
  }

  /** Gives the standbys on the wanted nodes their votes. At most as many voters lose theirs. */
  #promoteStandbys(keyspace: Keyspace, { members, standbys, voting }: GroupView): boolean {
    const promoted = standbys.filter(({ node }) => keyspace.nodes.includes(node));
    if (promoted.length === 0) return false;
    const rank = (node: string): number =>
      keyspace.nodes.includes(node) ? 2 : Number(voting.includes(node));
    const voters = members.filter(({ votes }) => votes).sort((a, b) => rank(b.node) - rank(a.node));
    const next = [...promoted, ...voters].slice(0, Math.max(voters.length, keyspace.replicas));
    this.#ask(
      keyspace,
      { kind: "set-voters", ids: next.map(({ id }) => id) },
      `its voters are ${next.map(({ node }) => node).join(", ")}`,
    );
    return true;
  }

  #balance(): void {
    const { catalogue, nodes, deadAfterMs, justTransferred } = this.#view;
    const settled = [...this.#groups].flatMap(([keyspace, group]) =>
      group.isSettledOn(keyspace.nodes) ? [keyspace] : [],
    );
    const ready = nodes.filter((node) => node.isStable && isAvailable(catalogue, node));
    // A node that restarts would otherwise cause moves that the controller soon has to undo.
    const isCalm = nodes.every(
      ({ missingMs }) => missingMs === undefined || missingMs >= deadAfterMs,
    );
    const move =
      isCalm && this.#moving < BALANCING_MOVES_MAX
        ? balanceReplicas(catalogue, settled, nodes)
        : undefined;
    if (move !== undefined) {
      const { keyspace, from, to, why } = move;
      const placement = keyspace.nodes.map((name) => (name === from ? to : name));
      return this.#place({ ...keyspace, nodes: placement }, `${to} replaces ${from}, ${why}`);
    }
    const leaders = new Map(
      [...this.#groups].map(([keyspace, { leader }]) => [keyspace, leader?.node]),
    );
    const transfer = balanceLeaders(
      leaders,
      settled.filter(({ id }) => !justTransferred.has(id)),
      ready.filter(
        ({ report, isDegraded }) =>
          !isDegraded && !report?.replicas.some(({ member }) => member?.isDiskLow),
      ),
    );
    if (transfer === undefined) return;
    const { keyspace, from, to, why } = transfer;
    const member = this.#groups.get(keyspace)?.members.find(({ node }) => node === to)?.id;
    if (member !== undefined)
      this.#ask(
        keyspace,
        { kind: "transfer", member },
        `transferring leadership from ${from} to ${to}, ${why}`,
      );
  }

  #place(keyspace: Keyspace, what: string): void {
    const standbys = keyspace.standbys?.filter((name) => !keyspace.nodes.includes(name));
    const placed = { ...keyspace, standbys: standbys?.length ? standbys : undefined };
    this.#catalogue = withKeyspace(this.#catalogue, placed);
    this.#note(placed, what);
    this.#moves.push({ placed, text: sentence(placed, what) });
  }

  #ask(keyspace: Keyspace, change: GroupChange, what: string): void {
    const leader = this.#groups.get(keyspace)?.leader;
    if (leader === undefined) return;
    const request = { keyspace: keyspace.id, basedOn: leader.membershipIndex, change };
    this.#note(keyspace, what);
    this.#moves.push({ leader: leader.node, request, text: sentence(keyspace, what) });
  }

  #note(keyspace: Keyspace, what: string): void {
    this.#decisions.push(sentence(keyspace, what));
  }
}

function sentence({ name }: Keyspace, what: string): string {
  return `keyspace ${name}: ${what}`;
}

/**
 * The wanted nodes that have no voter yet, or whose new store has not replaced the former one yet.
 */
function arriving({ nodes }: Keyspace, { members }: GroupView): readonly string[] {
  return nodes.filter((name) => {
    const there = members.filter(({ node }) => node === name);
    return there.length === 0 || there.some(({ votes }) => !votes);
  });
}
