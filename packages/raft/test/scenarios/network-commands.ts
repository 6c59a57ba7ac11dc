import { type AppendRequest, type Message, NO_MEMBERSHIP } from "../../src/index.ts";
import {
  type CommandLine,
  entryIdOf,
  entryIdsIn,
  memberOf,
  membersIn,
  numberOf,
} from "./command-line.ts";
import type { Command, ScenarioCluster } from "./scenario-cluster.ts";

export const NETWORK_COMMANDS: Readonly<Record<string, Command>> = {
  // deliver [kind …] [n1->n2 | n1->* | *->n2] [first | last | 2]: delivers the matching messages
  // one by one
  deliver(cluster, { plain }) {
    for (const message of take(cluster, plain)) cluster.receive(message);
  },

  // deliver-together …: delivers the matching messages to one member, in one batch
  "deliver-together"(cluster, { plain }) {
    const messages = take(cluster, plain);
    const to = messages[0]?.to;
    if (to === undefined || messages.some((message) => message.to !== to)) {
      throw new Error("deliver-together needs messages to one member");
    }
    cluster.step(to, ...messages.map((message) => ({ kind: "message", message }) as const));
  },

  drop(cluster, { plain }) {
    take(cluster, plain);
  },

  // duplicate …: puts a copy of each matching message in flight
  duplicate(cluster, { plain }) {
    cluster.network.push(...find(cluster, plain));
  },

  // keep NAME …: delays the matching messages until `release NAME`
  keep(cluster, { plain: [name = "", ...pattern] }) {
    const messages = take(cluster, pattern);
    cluster.kept.set(name, [...messages]);
  },

  release(cluster, { plain: [name = ""] }) {
    const messages = cluster.kept.get(name);
    if (messages === undefined) throw new Error(`no messages are kept as "${name}"`);
    cluster.kept.delete(name);
    for (const message of messages) {
      cluster.print(`${cluster.describe(message)} (late)`);
      cluster.receive(message);
    }
  },

  // cut n1->n2 | n1->* | n1: drops all messages on this link, or on all links of n1
  cut(cluster, { plain }) {
    for (const word of plain) for (const link of linksOf(cluster, word)) cluster.cut.add(link);
  },

  heal(cluster, { plain }) {
    if (plain.length === 0) cluster.cut.clear();
    for (const word of plain) for (const link of linksOf(cluster, word)) cluster.cut.delete(link);
  },

  // send n1->n2 append-request term=2 prev=1t1 entries=2t2 commit=1: delivers a message that no
  // core has sent
  send(cluster, words) {
    const message = craftMessage(words);
    cluster.print(cluster.describe(message));
    cluster.receive(message);
  },

  // gone n2 n1: the transport of n2 reports that the process of n1 has ended
  gone: (cluster, { plain: [at, peer] }) =>
    cluster.step(memberOf(at), { kind: "peer-gone", peer: memberOf(peer) }),
  connected: (cluster, { plain: [at, peer] }) =>
    cluster.step(memberOf(at), { kind: "peer-connected", peer: memberOf(peer) }),
  disconnected: (cluster, { plain: [at, peer] }) =>
    cluster.step(memberOf(at), { kind: "peer-disconnected", peer: memberOf(peer) }),
};

/** Removes the matching messages from the network and returns them. */
function take(cluster: ScenarioCluster, pattern: readonly string[]): readonly Message[] {
  const taken = find(cluster, pattern);
  const fromEnd = pattern.includes("last");
  for (const message of taken) {
    const at = fromEnd ? cluster.network.lastIndexOf(message) : cluster.network.indexOf(message);
    cluster.network.splice(at, 1);
  }
  return taken;
}

/** The matching messages: all, the first, the last or the nth. Throws if there are none. */
function find(cluster: ScenarioCluster, pattern: readonly string[]): readonly Message[] {
  const kinds = pattern.filter((word) => /^[a-z-]+$/.test(word) && !/^(first|last)$/.test(word));
  const links = pattern.filter((word) => word.includes("->"));
  const matching = cluster.network.filter(
    (message) =>
      (kinds.length === 0 || kinds.includes(message.kind)) &&
      (links.length === 0 || links.some((link) => onLink(message, link))),
  );
  const nth = pattern.includes("first") ? 1 : Number(pattern.find((word) => /^\d+$/.test(word)));
  const selected = Number.isNaN(nth) ? matching : matching.slice(nth - 1, nth);
  const found = pattern.includes("last") ? matching.slice(-1) : selected;
  if (found.length === 0) throw new Error("no such message is in flight");
  return found;
}

function onLink(message: Message, link: string): boolean {
  const [from, to] = link.split("->");
  return (
    (from === "*" || memberOf(from) === message.from) && (to === "*" || memberOf(to) === message.to)
  );
}

function linksOf(cluster: ScenarioCluster, word: string): readonly string[] {
  const [from, to] = word.split("->");
  const links = cluster.nodes.flatMap((a) => cluster.nodes.map((b) => [a.id, b.id] as const));
  return links
    .filter(([a, b]) =>
      to === undefined
        ? a === memberOf(from) || b === memberOf(from)
        : (from === "*" || a === memberOf(from)) && (to === "*" || b === memberOf(to)),
    )
    .map(([a, b]) => `${a}>${b}`);
}

function craftMessage({ plain: [link = "", kind], named }: CommandLine): Message {
  const [from, to] = link.split("->");
  const number = (name: string) => numberOf(named.get(name) ?? "0");
  const envelope = { from: memberOf(from), to: memberOf(to), term: number("term") };
  const session = { epoch: number("epoch"), round: number("round") };
  switch (kind) {
    case "append-request":
      return {
        kind,
        ...envelope,
        ...session,
        prev: entryIdOf(named.get("prev")),
        entries: entryIdsIn(named.get("entries")).map(emptyEntry),
        commit: number("commit"),
        floor: 0,
      };
    case "append-accepted":
      return { kind, ...envelope, ...session, match: number("match") };
    case "append-rejected": {
      const hint = entryIdOf(named.get("hint"));
      return { kind, ...envelope, ...session, rejected: number("prev"), hint };
    }
    case "heartbeat-request":
      return { kind, ...envelope, ...session, commit: number("commit"), floor: 0 };
    case "leader-durable":
      return { kind, ...envelope, index: number("index") };
    case "pre-vote-request":
      return { kind, ...envelope, last: entryIdOf(named.get("last")) };
    case "vote-request":
      return {
        kind,
        ...envelope,
        last: entryIdOf(named.get("last")),
        transfer: named.get("transfer") === "true",
      };
    case "pre-vote-response":
    case "vote-response":
      return { kind, ...envelope, granted: named.get("granted") !== "false" };
    case "timeout-now":
      return { kind, ...envelope };
    case "snapshot-offer": {
      const membership = { ...NO_MEMBERSHIP, voters: membersIn(named.get("voters")) };
      const meta = { last: entryIdOf(named.get("state")), membership };
      return { kind, ...envelope, ...session, meta };
    }
    default:
      throw new Error(`"${kind}" cannot be sent by hand`);
  }
}

function emptyEntry(id: { readonly index: number; readonly term: number }) {
  const entry: AppendRequest["entries"][number] = {
    ...id,
    kind: "commands",
    payload: new Uint8Array(),
  };
  return entry;
}
