import type { Clock, Logger, MemberId, Millis } from "@holdfast/base";
import type { Membership, Transition } from "@holdfast/raft";
import { describeChange } from "./membership/describe-change.ts";

type Of<Kind extends Transition["kind"]> = Extract<Transition, { readonly kind: Kind }>;

/**
 * The minimum time between two warnings about malformed messages, in ms. Their sender usually
 * repeats them.
 */
const MALFORMED_EVERY_MS = 10_000;

/** Causes of elections for which the core's reason says too little. */
const CAUSES: Readonly<Record<string, string>> = {
  "election timeout": "no leader contact within the election timeout",
};

/** Logs the events of the consensus core that concern operators, without repetitions. */
export class TransitionLog {
  readonly #clock: Clock;
  readonly #logger: Logger;
  /** The role, term and leader that were logged last. */
  #lastRole = "";
  #isLeader = false;
  #formerLeader: MemberId | undefined;
  /** Why this member lost its last leader; `undefined` while it knows one. */
  #lostBecause: string | undefined;
  #membership: Membership | undefined;
  #malformed = 0;
  #malformedLoggedAt: Millis = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock, logger: Logger) {
    this.#clock = clock;
    this.#logger = logger;
  }

  /** Call this with the membership at the start of the core. */
  startsWith(membership: Membership): void {
    this.#membership = membership;
  }

  log(transition: Transition): void {
    switch (transition.kind) {
      case "role":
        return this.#logRole(transition);
      case "membership":
        return this.#logMembership(transition);
      case "malformed":
        return this.#logMalformed(transition);
      case "peer-regressed": {
        const { peer: member, acknowledged, last } = transition;
        const message = "a member has lost acknowledged entries, and must be rebuilt";
        return this.#logger.error(
          { code: "member-lost-entries", event: "data", member, acknowledged, last },
          message,
        );
      }
    }
  }

  /**
   * Repeated elections that nobody answers have the same role, term and leader: logs only the
   * first.
   */
  #logRole({ role, term, leader, reason }: Of<"role">): void {
    this.#isLeader = role === "leader";
    if (leader === undefined) this.#lostBecause ??= CAUSES[reason] ?? reason;
    const text = `${role} ${term} ${leader}`;
    if (text !== this.#lastRole) {
      const fields = { role, term, leader, reason };
      if (role === "leader")
        this.#logger.info(
          { code: "became-leader", event: "leader", ...fields },
          "became the leader",
        );
      else if (role === "candidate") {
        const why = this.#lostBecause;
        const formerLeader = this.#formerLeader;
        this.#logger.info(
          { code: "started-election", event: "election", ...fields, formerLeader, why },
          "started an election",
        );
      } else this.#logger.info(fields, "role changed");
    }
    this.#lastRole = text;
    if (leader === undefined) return;
    this.#formerLeader = leader;
    this.#lostBecause = undefined;
  }

  /** All members have the same changes, so only the leader logs them. */
  #logMembership({ membership }: Of<"membership">): void {
    const before = this.#membership;
    this.#membership = membership;
    if (before === undefined || !this.#isLeader) return;
    for (const { code, text, ...fields } of describeChange(before, membership)) {
      this.#logger.info({ code, ...fields }, text);
    }
  }

  #logMalformed({ from, message, problem }: Of<"malformed">): void {
    this.#malformed++;
    const now = this.#clock.now();
    if (now - this.#malformedLoggedAt < MALFORMED_EVERY_MS) return;
    this.#malformedLoggedAt = now;
    this.#logger.warn(
      { member: from, message, problem, count: this.#malformed },
      "ignored an invalid message from a peer: is that node running a newer version?",
    );
    this.#malformed = 0;
  }
}
