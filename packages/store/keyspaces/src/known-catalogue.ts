import { type Millis, messageOf, RepeatedTask } from "@holdfast/base";
import { NoLeaderError, type ReplicaCall } from "@holdfast/replica";
import { type Catalogue, decodeCatalogue, NO_CATALOGUE } from "./catalogue.ts";
import { type CatalogueRequest, declarationOf } from "./change-catalogue.ts";
import { KeyspaceFiles } from "./keyspace-files.ts";
import type { KeyspaceHost } from "./keyspace-host.ts";
import type { NodeLinks } from "./node-links.ts";
import type { SystemGroup } from "./system-group.ts";

/** The interval at which a node checks whether a change in its log is committed, in ms. */
export const COMMIT_CHECK_MS: Millis = 20;
/** The pause after a failed write of the catalogue, in ms. */
const RETRY_MS: Millis = 5_000;

/**
 * The latest catalogue that this node knows to be committed. The node keeps a copy on its disk,
 * because after a restart only a quorum of the system group could say which entries are committed.
 */
export class KnownCatalogue {
  current: Catalogue = NO_CATALOGUE;
  readonly #system: SystemGroup;
  readonly #links: NodeLinks;
  readonly #host: KeyspaceHost;
  readonly #listeners: (() => void)[] = [];
  readonly #files: KeyspaceFiles;
  readonly #following: RepeatedTask;
  readonly #saving: RepeatedTask;
  /** The last committed text in this node's log. */
  #text: string | undefined;

  constructor(system: SystemGroup, links: NodeLinks, host: KeyspaceHost) {
    this.#system = system;
    this.#host = host;
    this.#links = links;
    this.#files = new KeyspaceFiles(host.storage.files);
    this.#following = new RepeatedTask(host.clock, () =>
      this.follow() ? undefined : COMMIT_CHECK_MS,
    );
    this.#saving = new RepeatedTask(host.clock, () => this.#save());
  }

  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  async start(): Promise<void> {
    this.current = (await this.#files.readCatalogue()) ?? NO_CATALOGUE;
    this.#system.onChange(() => {
      if (this.#system.replica.status().membership.catalogue !== this.#text) this.#following.wake();
    });
  }

  /**
   * Takes the catalogue from this node's log. Returns false if it is not known to be committed yet.
   */
  follow(): boolean {
    const { membership, membershipIndex, committed } = this.#system.replica.status();
    if (membership.catalogue === this.#text) return true;
    if (membershipIndex > committed) return false;
    this.#text = membership.catalogue;
    if (this.#text !== undefined) this.learn(this.#text);
    return true;
  }

  /** Takes a committed catalogue, unless this node knows a later one. */
  learn(text: string): void {
    const catalogue = decodeCatalogue(text);
    if (catalogue === undefined || catalogue.version <= this.current.version) return;
    this.current = catalogue;
    this.#saving.wake();
    for (const listener of this.#listeners) listener();
  }

  /**
   * Sends a request to the leader of the system group once, and takes the catalogue in its
   * response.
   */
  async change(request: CatalogueRequest, { deadline }: ReplicaCall): Promise<void> {
    const { leader, notServingReason } = this.#system.replica.status();
    if (leader === undefined) throw new NoLeaderError(notServingReason ?? "no leader is known");
    const timeoutMs = deadline - this.#host.clock.now();
    this.learn(
      await this.#links.requests.request(leader, declarationOf(request), request, timeoutMs),
    );
  }

  async stop(): Promise<void> {
    await Promise.all([this.#following.stop(), this.#saving.stop()]);
  }

  async #save(): Promise<Millis | undefined> {
    try {
      await this.#files.writeCatalogue(this.current);
      return undefined;
    } catch (error) {
      this.#host.logger.warn(
        { why: messageOf(error) },
        "failed to save the keyspace catalogue; retrying",
      );
      return RETRY_MS;
    }
  }
}
