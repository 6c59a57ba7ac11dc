import {
  type ByteString,
  crc32c,
  fromByteString,
  HoldfastError,
  type Millis,
  messageOf,
  type Revision,
  startRevision,
} from "@holdfast/base";
import {
  decodeCatalogue,
  encodeCatalogue,
  encodeGeneration,
  FORCE,
  type Generation,
  nextVoters,
  type RecoveryAction,
  type Round,
} from "@holdfast/keyspaces";
import { isReserved, type MemberProfile, type Membership } from "@holdfast/raft";
import { otherAddressesOf } from "@holdfast/replica";
import type { NodeDeps } from "../node-deps.ts";
import { checkForcedStart } from "./forced-start.ts";
import { restoreCommand } from "./restore-command.ts";
import {
  assertAllResponded,
  type Findings,
  type FoundKeyspace,
  notLost,
  REQUEST_MS,
  type RecoveryDeps,
  RecoveryError,
  Survivors,
} from "./survivors.ts";

/** A recovery gives up after this time, in ms. The operator can repeat it. */
const RECOVERY_MS_MAX = 120_000;
/** How long a plan waits for the list of the continuous backup, in ms. */
const BACKUP_MS_MAX = 10_000;
/** The pause between two surveys, in ms. */
const ROUND_MS: Millis = 100;
/** A forced `default` gets at least this many voters, if enough nodes have survived. */
const VOTERS_MIN = 3;

const LOST_JOBS =
  "the backup contains later changes of jobs: after the recovery, added jobs are missing and finished ones run again. To keep those changes, restore the backup instead: see holdfast backup --help";

/** What a recovery would do. */
export interface RecoveryPlan {
  /** Changes with the nodes and the actions. */
  readonly id: string;
  readonly survivors: readonly string[];
  /** Whether nothing is left to do, except restores. */
  readonly isComplete: boolean;
  readonly keyspaces: readonly {
    readonly name: string;
    readonly action: RecoveryAction;
    /** The node with the most advanced replica. */
    readonly node: string | undefined;
    /** The survivors have all writes up to this revision, and perhaps some later ones. */
    readonly revision: Revision;
    readonly problems: readonly string[];
  }[];
}

/**
 * Continues a cluster without its lost nodes (decision 73):
 *
 * 1. All survivors enter a new generation. From then on they exchange nothing with the lost nodes.
 * 2. In each keyspace whose survivors cannot elect a leader, the most advanced replica is forced.
 * 3. The lost nodes leave the membership. The controller then replaces their replicas.
 *
 * Each step follows from a new survey, so a recovery can be interrupted and repeated on any node.
 */
export class Recovery {
  readonly #deps: RecoveryDeps;
  readonly #host: NodeDeps;
  readonly #survivors: Survivors;
  #running: { readonly planId: string; readonly done: Promise<RecoveryPlan> } | undefined;
  #isStopped = false;

  constructor(deps: RecoveryDeps, host: NodeDeps) {
    this.#deps = deps;
    this.#host = host;
    this.#survivors = new Survivors(deps, host);
  }

  /**
   * Changes nothing.
   *
   * @throws RecoveryError
   */
  async plan(lost: readonly string[]): Promise<RecoveryPlan> {
    const findings = await this.#examine(lost);
    const keyspaces = await Promise.all(
      findings.keyspaces.map(async (one) => ({
        ...one,
        problems: [...one.problems, ...(await this.#compareWithBackup(one))],
      })),
    );
    return planOf({ ...findings, keyspaces }, lost);
  }

  /**
   * Executes a plan. Resolves with the last survey, when each keyspace with a surviving replica
   * has a leader. A second call with the same plan joins or continues the first.
   *
   * @throws RecoveryError. Only `RECOVERY_INCOMPLETE` follows a change.
   */
  run(lost: readonly string[], planId: string): Promise<RecoveryPlan> {
    if (this.#running?.planId === planId) return this.#running.done;
    const done = this.#run(lost, planId).finally(() => {
      if (this.#running?.done === done) this.#running = undefined;
    });
    this.#running = { planId, done };
    return done;
  }

  /**
   * For `--force-new-cluster`: declares all other members lost. Call this before the node connects,
   * and the returned function after it has opened its stores.
   *
   * @throws RecoveryError if this node lacks data, or the cluster does not need it
   */
  async beginAlone(membership: Membership): Promise<() => Promise<unknown>> {
    const { profiles } = membership;
    const { catalogue, named, system } = this.#deps;
    const { self, storage } = this.#host;
    const { storeId, rebuild } = storage.identity();
    if (rebuild !== undefined) {
      throw new RecoveryError(
        "NOT_RECOVERABLE",
        `${storage.path} is being rebuilt and may be missing data: force the new cluster on another member`,
      );
    }
    const others = profiles.filter(({ name }) => name !== self.name);
    // With a generation, an earlier start may have been interrupted.
    if (profiles.length === 0 || (others.length === 0 && system.generation.current === undefined))
      return async () => undefined;
    const elsewhere = catalogue.current.keyspaces.filter(({ id }) => !named.hosted.has(id));
    if (elsewhere.length > 0 && others.length > 0) {
      const places = elsewhere.map(({ name, nodes }) => `${name} (on ${nodes.join(", ")})`);
      throw new RecoveryError(
        "NOT_RECOVERABLE",
        `--force-new-cluster would lose keyspaces that ${self.name} does not host: ${places.join(", ")}. Start all surviving nodes without this flag, and run holdfast cluster recover --lost NAMES`,
      );
    }
    if (others.length > 0) await checkForcedStart(system, this.#host, membership);
    const lost = others.map(({ name }) => name);
    const findings = { nodes: [self.name], stores: [storeId], members: profiles, keyspaces: [] };
    const generation = await this.#begin(findings, lost, "");
    return () => this.#finish(generation, findings, lost);
  }

  stop(): void {
    this.#isStopped = true;
  }

  async #run(lost: readonly string[], planId: string): Promise<RecoveryPlan> {
    const findings = await this.#examine(lost);
    const plan = planOf(findings, lost);
    const { generation } = this.#deps.system;
    const isBegun =
      generation.current?.plan === planId &&
      lostMembers(findings, lost).every((one) => generation.isLost(one));
    if (plan.id !== planId && !isBegun) {
      throw new RecoveryError(
        "PLAN_OUTDATED",
        "the cluster has changed since the plan was made, so nothing was done: rerun the command",
      );
    }
    if (plan.isComplete) return plan;
    return this.#finish(await this.#begin(findings, lost, planId), findings, lost);
  }

  /** Returns a note if the continuous backup has writes that a forced keyspace would lose. */
  async #compareWithBackup({
    name,
    id,
    action,
    survivors,
    source,
  }: FoundKeyspace): Promise<string[]> {
    const { backups, clock } = this.#host;
    const cluster = id ?? this.#deps.system.identity().clusterId;
    if (backups === undefined || cluster === undefined || !["force", "wait"].includes(action))
      return [];
    const unknown = (why: string): string[] => [
      `the backup may contain later writes, but this node cannot read it (${why}): see holdfast backup status`,
    ];
    const comparing = backups
      .newest(id === undefined ? undefined : name, cluster, source?.lastIndex ?? 0)
      .then(
        (newest) => {
          const after = revisionOf(survivors);
          const jobs = newest?.hasLaterJobs ? [LOST_JOBS] : [];
          if (newest === undefined || newest.revision <= after) return jobs;
          const command = restoreCommand({ ...newest, keyspace: name, after });
          return [
            `the backup contains later writes, up to revision ${newest.revision}. After the recovery, run this to list them, and omit --dry-run to restore those whose keys have not changed since: ${command}`,
            ...jobs,
          ];
        },
        (failure: unknown) => unknown(messageOf(failure)),
      );
    return new Promise((resolve) => {
      const cancel = clock.timer(BACKUP_MS_MAX, () =>
        resolve(unknown("the target is not responding")),
      );
      void comparing.then(resolve).finally(cancel);
    });
  }

  /** Surveys the cluster, and checks what the operator has said about it. */
  async #examine(lost: readonly string[]): Promise<Findings> {
    const { system } = this.#deps;
    const { self, nodes } = this.#host;
    if (lost.includes(self.name)) throw notLost(self.name, "has responded to this request");
    const findings = await this.#survivors.survey(lost);
    const { members, keyspaces } = findings;
    const known = [
      ...members,
      ...system.membership.profiles,
      ...(system.generation.current?.lost ?? []),
    ];
    const unknown = lost.find((name) => known.every((member) => member.name !== name));
    if (unknown !== undefined) {
      const names = [...new Set(members.map(({ name }) => name))].sort().join(", ");
      throw new RecoveryError(
        "MEMBER_NOT_FOUND",
        `member ${unknown} not found: the members are ${names}`,
      );
    }
    await Promise.all(
      lostMembers(findings, lost).flatMap((member) =>
        [member.peerAddress, ...otherAddressesOf(member, nodes)].map(async (address) => {
          const response = await system.network.hello(address, REQUEST_MS).catch(() => undefined);
          // A node that has returned with an empty directory is still lost.
          if (response?.storeId === member.storeId && response.clusterId !== undefined)
            throw notLost(member.name, `is responding at ${address}`);
        }),
      ),
    );
    assertAllResponded(findings, lost, [self.name]);
    const ofDefault = keyspaces.at(-1);
    if (ofDefault?.action !== "restore") return findings;
    const why = ["no surviving node has a replica of default", ...ofDefault.problems].join("; ");
    throw new RecoveryError(
      "NOT_RECOVERABLE",
      `${why}. Keep the directories, and restore a backup: docs/guides/backup.md#restore-a-cluster`,
    );
  }

  async #begin(findings: Findings, lost: readonly string[], plan: string): Promise<Generation> {
    const { generation } = this.#deps.system;
    const { self, wallClock, logger } = this.#host;
    const { clusterId: cluster } = this.#deps.system.identity();
    if (cluster === undefined)
      throw new RecoveryError("NOT_RECOVERABLE", `${self.name} does not belong to a cluster`);
    const former = generation.current;
    const next: Generation = {
      cluster,
      at: Math.max(wallClock(), (former?.at ?? 0) + 1),
      by: self.name,
      restoredFrom: former?.restoredFrom,
      survivors: findings.stores,
      lost: [
        ...(former?.lost ?? []).filter(
          ({ name }) => lost.includes(name) && findings.members.every((one) => one.name !== name),
        ),
        ...lostMembers(findings, lost).filter((one) => !isReserved(one)),
      ],
      abandoned: findings.keyspaces.flatMap(({ id, action }) =>
        id && action === "restore" ? id : [],
      ),
      plan,
    };
    await generation.enter(next);
    if (lost.length > 0)
      logger.warn(
        { code: "recovery-started", event: "recovery", lost },
        "recovering the cluster without the lost nodes",
      );
    return next;
  }

  async #finish(
    generation: Generation,
    first: Findings,
    lost: readonly string[],
  ): Promise<RecoveryPlan> {
    const { system } = this.#deps;
    const { clock } = this.#host;
    const deadline = clock.now() + RECOVERY_MS_MAX;
    let obstacle = "the node is shutting down";
    // A `Hello` lets the other survivors enter the generation. They also ask for it by themselves.
    for (const { name, peerAddress } of first.members) {
      if (first.nodes.includes(name) && name !== this.#host.self.name)
        system.network.hello(peerAddress, REQUEST_MS).catch(() => undefined);
    }
    for (let number = 0; clock.now() < deadline && !this.#isStopped; number++) {
      if (system.generation.current !== generation)
        throw incomplete("another recovery has started");
      try {
        const round = { generation: encodeGeneration(generation), number };
        const findings = await this.#survivors.survey(lost, round);
        assertAllResponded(findings, lost, first.nodes);
        const open = openWork(findings, lost);
        if (open.length === 0) return planOf(findings, lost);
        obstacle = open.join("; ");
        await this.#act(findings, lost, round);
      } catch (error) {
        if (!(error instanceof HoldfastError)) throw error;
        obstacle = error.message;
      }
      await new Promise<void>((resume) => clock.timer(ROUND_MS, resume));
    }
    throw incomplete(obstacle);
  }

  async #act(findings: Findings, lost: readonly string[], round: Round): Promise<void> {
    await Promise.all(
      findings.keyspaces.map((keyspace) => this.#force(keyspace, findings.nodes, round)),
    );
    const [member] = lostMembers(findings, lost);
    if (member === undefined || findings.keyspaces.at(-1)?.action !== "keep") return;
    const deadline = this.#host.clock.now() + REQUEST_MS;
    await this.#deps.system.replica.changeMembership(
      { kind: "remove", id: member.id },
      { deadline },
    );
  }

  async #force(
    { id, replicas, action, survivors, source }: FoundKeyspace,
    nodes: readonly string[],
    round: Round,
  ): Promise<void> {
    const { links, catalogue } = this.#deps;
    // Logs can grow until the leader has stepped down and all writes have ended.
    const isFinal = survivors.every(({ isLeader, isDurable }) => !isLeader && isDurable);
    if (action !== "force" || source === undefined || !isFinal) return;
    const { membership } = source;
    const eligible = nodes.filter((node) => links.named(node)?.isReadReplica !== true);
    const loggedVersion = decodeCatalogue(membership.catalogue ?? "")?.version ?? 1;
    const isCatalogueOld = id === undefined && catalogue.current.version >= loggedVersion;
    const forced = {
      term: 1 + Math.max(...survivors.map(({ term }) => term)),
      revision: startRevision(revisionOf(survivors), this.#host.wallClock()),
      survivors: nodes,
      voters: nextVoters(
        source,
        eligible,
        replicas ?? Math.max(VOTERS_MIN, membership.voters.length),
      ),
      catalogue: isCatalogueOld ? encodeCatalogue(catalogue.current) : undefined,
    };
    await links.request(source.node, FORCE, { round, keyspace: id, forced }, REQUEST_MS);
  }
}

function planOf(findings: Findings, lost: readonly string[]): RecoveryPlan {
  const keyspaces = findings.keyspaces.map(({ name, action, source, survivors, problems }) => {
    return { name, action, node: source?.node, revision: revisionOf(survivors), problems };
  });
  const essence = [
    lost.toSorted(),
    findings.stores,
    findings.keyspaces.map(({ id, action }) => [id, action]),
  ];
  return {
    id: crc32c(fromByteString(JSON.stringify(essence) as ByteString)).toString(16),
    survivors: findings.nodes,
    isComplete: openWork(findings, lost).length === 0,
    keyspaces: [...keyspaces.slice(-1), ...keyspaces.slice(0, -1)],
  };
}

/** Returns one sentence for each part of a recovery that is not done. */
function openWork(findings: Findings, lost: readonly string[]): readonly string[] {
  const isDone = ({ action, survivors }: FoundKeyspace): boolean =>
    action === "restore" || (action === "keep" && survivors.some(({ isLeader }) => isLeader));
  return [
    ...findings.keyspaces
      .filter((one) => !isDone(one))
      .map(({ name, problems }) => [`${name} has no leader`, ...problems].join(", and ")),
    ...lostMembers(findings, lost).map(({ name }) => `${name} is still a member`),
  ];
}

function lostMembers({ members }: Findings, lost: readonly string[]): readonly MemberProfile[] {
  return members.filter(({ name }) => lost.includes(name));
}

function revisionOf(survivors: FoundKeyspace["survivors"]): Revision {
  return Math.max(0, ...survivors.map(({ revision }) => revision));
}

function incomplete(why: string): RecoveryError {
  return new RecoveryError(
    "RECOVERY_INCOMPLETE",
    `the recovery did not complete: ${why}. Rerun the command`,
  );
}
