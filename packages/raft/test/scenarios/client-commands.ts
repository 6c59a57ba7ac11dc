import type { Promotion } from "../../src/index.ts";
import { bytesOf, profileOf } from "../harness/disk.ts";
import { memberOf, membersIn, numberOf } from "./command-line.ts";
import type { Command } from "./scenario-cluster.ts";

export const CLIENT_COMMANDS: Readonly<Record<string, Command>> = {
  // propose n1 x y z*500: in one batch; z*500 is 500 bytes
  propose(cluster, { plain: [at, ...texts] }) {
    const proposals = texts.map((text) => {
      const [letter = "", times] = text.split("*");
      const payload =
        times === undefined
          ? bytesOf(text)
          : new Uint8Array(numberOf(times)).fill(letter.charCodeAt(0));
      return { token: cluster.token(text), payload };
    });
    cluster.step(memberOf(at), { kind: "propose", proposals });
  },

  // read n1 r1 r2: linearizable reads, in one batch
  read(cluster, { plain: [at, ...labels] }) {
    const reads = labels.map(
      (label) => ({ kind: "read-index", token: cluster.token(label) }) as const,
    );
    const node = cluster.node(memberOf(at));
    for (const { token } of reads)
      cluster.historyOf(node).beginRead(node, token, cluster.progress());
    cluster.step(node.id, ...reads);
  },

  // change n1 c1 voters=n1,n2 learners=n4 promote=n4:n2 [based=3]: n4 replaces n2
  change(cluster, { plain: [at, label = ""], named }) {
    const id = memberOf(at);
    const { membership, membershipIndex } = cluster.node(id).raft.status();
    const given = (name: string, present: readonly number[]) => {
      const word = named.get(name);
      return word === undefined ? present.map((member) => memberOf(`n${member}`)) : membersIn(word);
    };
    const voters = given("voters", membership.voters);
    const learners = given("learners", membership.learners);
    const all = [...new Set([...voters, ...learners])].sort((a, b) => a - b);
    cluster.step(id, {
      kind: "change-membership",
      token: cluster.token(label),
      basedOn: numberOf(named.get("based") ?? `${membershipIndex}`),
      target: {
        voters,
        learners,
        promotions: promotionsIn(named.get("promote")),
        profiles: all.map(profileOf),
      },
    });
  },

  // transfer n1 t1 [n2]: transfers the leadership of n1 to n2, or to the most advanced voter
  transfer(cluster, { plain: [at, label = "", to] }) {
    cluster.step(memberOf(at), {
      kind: "transfer-leadership",
      token: cluster.token(label),
      to: to === undefined ? undefined : memberOf(to),
    });
  },
};

function promotionsIn(word: string | undefined): readonly Promotion[] {
  if (word === undefined || word === "") return [];
  return word.split(",").map((one) => {
    const [learner, replaces] = one.split(":");
    return {
      learner: memberOf(learner),
      replaces: replaces === undefined ? undefined : memberOf(replaces),
    };
  });
}
