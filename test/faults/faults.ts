import { below, type Random } from "@holdfast/base";
import { type EndFault, nodeFault } from "@holdfast/chaos";
import type { NodeProcess } from "@holdfast/testkit";
import { untilVoter } from "../operations/operator.ts";
import { CLIENTS, cut, type LinkFault, lossy } from "../support/private-network.ts";
import { untilPassed } from "./checked-load.ts";
import type { FaultyCluster } from "./faulty-cluster.ts";
import type { Roles } from "./networked-cluster.ts";
import { FOLLOWER_PARTITIONS, LEADER_PARTITIONS, type Partition, ring } from "./partitions.ts";

/** A fault whose nodes follow from the roles at its beginning. */
export interface FaultChoice {
  readonly what: string;
  /** Faults of the same kind cannot be combined. */
  readonly kind: "process" | "link" | "clock";
  begin(setup: FaultyCluster, roles: Roles): Promise<EndFault>;
  /** Resolves when the cluster has repaired what the fault has destroyed. */
  recovered?(setup: FaultyCluster, roles: Roles): Promise<unknown>;
}

const FLAP_MS = 300;
const LOSS = 0.3;
const JUMPS_S: readonly number[] = [3600, -3600, 86_400, 30, -30];

/** All faults. Their order must not change, because a seed selects them by index. */
export const FAULTS: readonly FaultChoice[] = [
  ...(["leader", "follower"] as const).flatMap((who): FaultChoice[] => [
    onProcess(`kill -9 of the ${who}`, who, (node) => nodeFault("kill", node).begin()),
    onProcess(`SIGSTOP of the ${who}`, who, (node) => nodeFault("pause", node).begin()),
    onProcess(`restart of the ${who}`, who, async (node) => {
      await node.stop();
      await node.start();
      return async () => undefined;
    }),
    {
      ...onProcess(`the ${who} wiped`, who, async (node) => {
        await node.kill();
        await node.wipe();
        await node.start();
        return async () => undefined;
      }),
      recovered: ({ cluster }, roles) => untilVoter(cluster, roles[who]),
    },
  ]),
  ...named("the leader", LEADER_PARTITIONS),
  ...named("a follower", FOLLOWER_PARTITIONS),
  onLinks("each node receives from one other", ring),
  onLinks("the clients cut from the leader", ({ leader }) => cut(CLIENTS, leader.id)),
  onLinks("the leader's links lose packets", ({ leader, follower, other }) =>
    lossy(LOSS, leader.id, follower.id, other.id),
  ),
  flapping("the leader's links flap", ({ leader, follower, other }) =>
    cut(leader.id, follower.id, other.id),
  ),
  flapping("a follower's links flap", ({ leader, follower, other }) =>
    cut(follower.id, leader.id, other.id),
  ),
  ...(["leader", "follower"] as const).map((who) => jumping(who)),
];

/** Returns one fault, or two of different kinds. */
export function drawFaults(random: Random): readonly FaultChoice[] {
  const one = FAULTS[below(random, FAULTS.length)];
  if (one === undefined) throw new Error("there are no faults");
  if (below(random, 2) === 0) return [one];
  const others = FAULTS.filter(({ kind }) => kind !== one.kind);
  const another = others[below(random, others.length)];
  return another === undefined ? [one] : [one, another];
}

function onProcess(
  what: string,
  who: "leader" | "follower",
  begin: (node: NodeProcess) => Promise<EndFault>,
): FaultChoice {
  return { what, kind: "process", begin: (_, roles) => begin(roles[who]) };
}

function onLinks(what: string, partition: Partition): FaultChoice {
  return {
    what,
    kind: "link",
    begin: async ({ links }, roles) => {
      await links.setFaults(partition, partition(roles));
      return () => links.setFaults(partition, []);
    },
  };
}

function named(
  who: string,
  partitions: Readonly<Record<string, Partition>>,
): readonly FaultChoice[] {
  return Object.entries(partitions).map(([kind, partition]) =>
    onLinks(`${who} ${kind}`, partition),
  );
}

function flapping(what: string, partition: Partition): FaultChoice {
  return {
    what,
    kind: "link",
    begin: async ({ links }, roles) => {
      let isOver = false;
      const flap = async (faults: readonly LinkFault[]): Promise<void> => {
        await links.setFaults(partition, faults);
        await untilPassed(FLAP_MS, performance.now());
      };
      const loop = (async () => {
        while (!isOver) {
          await flap(partition(roles));
          await flap([]);
        }
      })();
      return async () => {
        isOver = true;
        await loop;
      };
    },
  };
}

/** Changes the clock of a node every 300 ms. */
function jumping(who: "leader" | "follower"): FaultChoice {
  return {
    what: `the clock of the ${who} jumps`,
    kind: "clock",
    begin: async ({ clocks }, roles) => {
      const clock = clocks.of(roles[who]);
      let isOver = false;
      const loop = (async () => {
        for (let jump = 0; !isOver; jump++) {
          await clock.shift(JUMPS_S[jump % JUMPS_S.length] ?? 0);
          await untilPassed(FLAP_MS, performance.now());
        }
      })();
      return async () => {
        isOver = true;
        await loop;
        await clock.shift(0);
      };
    },
  };
}
