import { once } from "node:events";
import { realpath } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { BUILD } from "@holdfast/base";
import { SystemClock } from "@holdfast/base/node";
import { within } from "@holdfast/client/core";
import type { ClusterMembership } from "./cluster-membership.ts";
import { directoryOf, type NodePlan } from "./messages.ts";
import type { OpenOptions } from "./open-options.ts";
import { failed, RunningMember } from "./running-member.ts";

/** Frameworks evaluate a module several times, so all copies of this one use the same map. */
const MEMBERS: unique symbol = Symbol.for("holdfast.members");

/** A member and the number of stores that use it. The last one stops it. */
export class SharedMember {
  /** Equal for calls of `open` that may share the member. */
  readonly settings: string;
  readonly ready: Promise<RunningMember>;
  /** Resolves when the directory is free. */
  readonly ended: Promise<void>;
  users = 1;
  readonly #stopping = new AbortController();
  #member: RunningMember | undefined;
  #membership: ClusterMembership | undefined;

  private constructor(node: NodePlan, options: OpenOptions, settings: string, ended?: () => void) {
    this.settings = settings;
    this.ready = this.#start(node, options);
    this.ended = this.ready
      .then(
        (member) => member.ended,
        () => this.#member?.stop(),
      )
      .then(ended);
  }

  /**
   * Returns the member that this thread runs in the directory, or a new one. The caller must call
   * {@link release} once.
   *
   * @throws RequestError `DIRECTORY_IN_USE`, or the signal's reason
   */
  static async use(
    node: NodePlan,
    options: OpenOptions,
    signal: AbortSignal,
  ): Promise<SharedMember> {
    const path = directoryOf(node);
    if (path === undefined) return new SharedMember(node, options, "");
    const real = await realPathOf(path);
    const settings = JSON.stringify([BUILD, node, options.restoreFrom], (_, value) =>
      value === path ? real : value,
    );
    const scope = globalThis as { [MEMBERS]?: Map<string, SharedMember> };
    scope[MEMBERS] ??= new Map();
    const members = scope[MEMBERS];
    for (let other = members.get(real); other !== undefined; other = members.get(real)) {
      if (other.isUsable && other.settings === settings) {
        other.users++;
        return other;
      }
      if (other.isUsable && !options.waitForDirectory)
        throw failed(
          "DIRECTORY_IN_USE",
          `${path} is already open in this process with different options: use the same options, or close that store first`,
        );
      await within(new SystemClock(), Number.POSITIVE_INFINITY, other.ended, signal);
      signal.throwIfAborted();
    }
    const member = new SharedMember(node, options, settings, () => members.delete(real));
    members.set(real, member);
    return member;
  }

  get isUsable(): boolean {
    return this.users > 0 && this.#member?.failure === undefined;
  }

  get waitsFor(): string {
    const { status, waitsFor } = this.#member ?? {};
    const ofNode = status?.state === "starting" ? undefined : status?.notServingReason;
    return this.#membership?.waitsFor ?? ofNode ?? waitsFor ?? "it starts";
  }

  async release(): Promise<void> {
    if (--this.users > 0) return;
    this.#stopping.abort();
    await Promise.all([this.#member?.stop(), this.ended]);
  }

  async #start(given: NodePlan, options: OpenOptions): Promise<RunningMember> {
    const { signal } = this.#stopping;
    const { logger, restoreFrom: from, waitForDirectory = false } = options;
    const restoreFrom = from === undefined || from.includes("://") ? from : resolve(from);
    if ("config" in given)
      this.#membership = new (await import("./cluster-membership.ts")).ClusterMembership(
        given,
        options,
      );
    const node = (await this.#membership?.withOthers(signal)) ?? given;
    signal.throwIfAborted();
    const member = new RunningMember(
      { node, restoreFrom, waitForDirectory },
      logger,
      this.#membership,
    );
    this.#member = member;
    await once(member, "status");
    if (member.failure === undefined && !signal.aborted)
      await Promise.race([this.#membership?.add(signal), member.ready]);
    await member.ready;
    return member;
  }
}

/** Works even before the directory exists. */
function realPathOf(path: string): Promise<string> {
  return realpath(path).catch(async () =>
    dirname(path) === path ? path : join(await realPathOf(dirname(path)), basename(path)),
  );
}
