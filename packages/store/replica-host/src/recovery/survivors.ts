import {
  type ClusterId,
  HoldfastError,
  type Millis,
  messageOf,
  type StoreId,
} from "@holdfast/base";
import {
  DEFAULT_KEYSPACE,
  encodeCatalogue,
  FORCE,
  type KeyspaceHost,
  type KnownCatalogue,
  mostUpToDate,
  type NodeLinks,
  type RecoveryAction,
  type Round,
  recoveryAction,
  SURVEY,
  type Survey,
  type Survivor,
  type SystemGroup,
} from "@holdfast/keyspaces";
import { isReserved, type MemberProfile } from "@holdfast/raft";
import type { DefaultKeyspace } from "../default-keyspace.ts";
import type { NamedKeyspaces } from "../named-keyspaces.ts";

/** The timeout of a request to a survivor or a lost node, in ms. */
export const REQUEST_MS: Millis = 2_000;

export class RecoveryError extends HoldfastError {
  readonly code:
    | "MEMBER_NOT_FOUND"
    | "NODE_NOT_LOST"
    | "SURVIVOR_UNREACHABLE"
    | "PLAN_OUTDATED"
    | "NOT_RECOVERABLE"
    | "RECOVERY_INCOMPLETE";
  readonly outcome: "not-applied" | "unknown";

  constructor(code: RecoveryError["code"], message: string) {
    super(message);
    this.code = code;
    this.outcome = code === "RECOVERY_INCOMPLETE" ? "unknown" : "not-applied";
  }
}

export interface RecoveryDeps {
  readonly system: SystemGroup;
  readonly links: NodeLinks;
  readonly catalogue: KnownCatalogue;
  readonly ofDefault: DefaultKeyspace;
  readonly named: NamedKeyspaces;
}

/** What the survivors have of one keyspace. */
export interface FoundKeyspace {
  readonly name: string;
  /** Absent for `default`. */
  readonly id: ClusterId | undefined;
  /** The number of voters that it should have; absent for `default`. */
  readonly replicas: number | undefined;
  readonly action: RecoveryAction;
  readonly survivors: readonly Survivor[];
  readonly source: Survivor | undefined;
  /** One sentence for each store that does not run. */
  readonly problems: readonly string[];
}

export interface Findings {
  readonly nodes: readonly string[];
  readonly stores: readonly StoreId[];
  /** The members of the most advanced replica of `default`. */
  readonly members: readonly MemberProfile[];
  /** `default` is the last one. */
  readonly keyspaces: readonly FoundKeyspace[];
}

/** Asks the survivors what they have, and answers the requests of a recovery on this node. */
export class Survivors {
  readonly #deps: RecoveryDeps;
  readonly #host: KeyspaceHost;
  /** The last round that this node has responded. */
  #round: Round | undefined;

  constructor(deps: RecoveryDeps, host: KeyspaceHost) {
    const { links, catalogue, ofDefault, named } = deps;
    this.#deps = deps;
    this.#host = host;
    links.requests.handle(SURVEY, (request) => {
      catalogue.learn(request.catalogue);
      return this.#describe(request.round);
    });
    links.requests.handle(FORCE, ({ round, keyspace, forced }) => {
      this.#checkGeneration(round);
      if (round.generation === this.#round?.generation && round.number === this.#round.number)
        (keyspace === undefined ? ofDefault : named.hosted.get(keyspace))?.force(forced);
      return undefined;
    });
  }

  /**
   * Surveys all nodes except the lost ones.
   *
   * @throws RecoveryError
   */
  async survey(lost: readonly string[], round?: Round): Promise<Findings> {
    const { catalogue, links } = this.#deps;
    const known = catalogue.current;
    const request = { catalogue: encodeCatalogue(known), round };
    const nodes = [...new Set(links.nodes.map(({ name }) => name))]
      .filter((name) => !lost.includes(name))
      .sort();
    const surveys = await Promise.all(
      nodes.map((node) =>
        links.request(node, SURVEY, request, REQUEST_MS).then(
          (survey) => ({ ...survey, node }),
          (failure: unknown) => Promise.reject(unanswered(node, failure)),
        ),
      ),
    );
    for (const { node, connected, catalogue: text } of surveys) {
      const running = connected.find((name) => lost.includes(name));
      if (running !== undefined) throw notLost(running, `is connected to ${node}`);
      catalogue.learn(text);
    }
    if (catalogue.current !== known) return this.survey(lost, round);

    const ofDefault = this.#found(
      { name: DEFAULT_KEYSPACE, id: undefined, replicas: undefined },
      surveys,
    );
    const members = (ofDefault.source ?? this.#deps.system).membership.profiles;
    // A keyspace without founders has no data yet. The controller places it again.
    const begun = known.keyspaces.filter(({ founders }) => founders !== undefined);
    const keyspaces = [...begun.map((keyspace) => this.#found(keyspace, surveys)), ofDefault];
    return {
      nodes,
      stores: [...new Set(surveys.flatMap(({ stores }) => stores))],
      members,
      keyspaces,
    };
  }

  #found(
    { name, id, replicas }: Pick<FoundKeyspace, "name" | "id" | "replicas">,
    surveys: readonly (Survey & { readonly node: string })[],
  ): FoundKeyspace {
    const stores = surveys.map(({ node, replicas: all }) => ({
      node,
      ...all.find(({ keyspace }) => keyspace === id),
    }));
    const survivors = stores.flatMap(({ node, member }) =>
      member
        ? [{ ...member, node, membership: this.#host.membershipCodec.decode(member.membership) }]
        : [],
    );
    const problems = stores.flatMap(({ node, delay, damage }) => {
      if (damage !== undefined)
        return `the replica on ${node} is corrupted, and its files are kept: ${damage}`;
      return delay === undefined ? [] : `the replica on ${node} is not running: ${delay}`;
    });
    const action = recoveryAction(
      survivors,
      stores.every(({ delay }) => delay === undefined),
    );
    return { name, id, replicas, action, survivors, source: mostUpToDate(survivors), problems };
  }

  async #describe(round: Round | undefined): Promise<Survey> {
    const { system, links, catalogue, ofDefault, named } = this.#deps;
    if (round !== undefined) {
      this.#checkGeneration(round);
      if (round.generation !== this.#round?.generation || round.number > this.#round.number)
        this.#round = round;
    }
    const hosted = [[undefined, ofDefault] as const, ...named.hosted];
    return {
      stores: [system.identity().storeId, system.replica.identity().storeId],
      connected: links.nodes.map(({ name }) => name),
      catalogue: encodeCatalogue(catalogue.current),
      replicas: await Promise.all(
        hosted.map(async ([keyspace, one]) => ({
          keyspace,
          ...(await one.survey(round !== undefined)),
        })),
      ),
    };
  }

  #checkGeneration({ generation }: Round): void {
    if (generation !== this.#deps.system.identity().generation)
      throw new RecoveryError("PLAN_OUTDATED", "another recovery has started");
  }
}

/**
 * @throws RecoveryError unless each of the nodes, and each member that is not lost, has answered
 */
export function assertAllResponded(
  { nodes, members }: Findings,
  lost: readonly string[],
  expected: readonly string[],
): void {
  const names = [...expected, ...members.filter((one) => !isReserved(one)).map(({ name }) => name)];
  const silent = names.find((name) => !nodes.includes(name) && !lost.includes(name));
  if (silent !== undefined)
    throw unanswered(silent, "it is not connected, or its directory is empty");
}

export function notLost(node: string, sign: string): RecoveryError {
  return new RecoveryError(
    "NODE_NOT_LOST",
    `${node} is not lost: it ${sign}. Omit it from --lost, or stop it permanently`,
  );
}

function unanswered(node: string, failure: unknown): RecoveryError {
  const message = `${node} is not responding (${messageOf(failure)}): start it with its data, or add it to --lost`;
  return new RecoveryError("SURVIVOR_UNREACHABLE", message);
}
