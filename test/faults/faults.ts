import { below, type Random } from "@holdfast/base";
import type { NodeProcess } from "@holdfast/testkit";
import { untilVoter } from "../operations/operator.ts";
import { CLIENTS, cut, type LinkFault, lossy } from "../support/private-network.ts";
import { untilPassed } from "./checked-load.ts";
import type { FaultyCluster } from "./faulty-cluster.ts";
import type { Roles } from "./networked-cluster.ts";
import { FOLLOWER_PARTITIONS, LEADER_PARTITIONS, type Partition, ring } from "./partitions.ts";

/** Ends a fault. */
export type EndFault = () => Promise<void>;

/** A fault for the cluster. */
export interface Fault {
  readonly what: string;
  /** Faults of the same kind cannot be combined. */
  readonly kind: "process" | "link" | "clock";
  begin(setup: FaultyCluster, roles: Roles): Promise<EndFault>;
}

const FLAP_MS = 300;
const LOSS = 0.3;
const JUMPS_S: readonly number[] = [3600, -3600, 86_400, 30, -30];

/** All faults. Their order must not change, because a seed selects them by index. */
export const FAULTS: readonly Fault[] = [
  ...(["leader", "follower"] as const).flatMap((who) => [
    onProcess(`kill -9 of the ${who}`, who, async (_, node) => {
      await node.kill();
      return () => node.start();
    }),
    onProcess(`SIGSTOP of the ${who}`, who, async (_, node) => {
      node.pause();
      return async () => node.resume();
    }),
    onProcess(`restart of the ${who}`, who, async (_, node) => {
      await node.stop();
      await node.start();
      return async () => undefined;
    }),
    onProcess(`the ${who} wiped`, who, async ({ cluster }, node) => {
      await node.kill();
      await node.wipe();
      await node.start();
      return async () => void (await untilVoter(cluster, node));
    }),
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
export function drawFaults(random: Random): readonly Fault[] {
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
  begin: (setup: FaultyCluster, node: NodeProcess) => Promise<EndFault>,
): Fault {
  return { what, kind: "process", begin: (setup, roles) => begin(setup, roles[who]) };
}

function onLinks(what: string, partition: Partition): Fault {
  return {
    what,
    kind: "link",
    begin: async ({ links }, roles) => {
      await links.setFaults(partition, partition(roles));
      return () => links.setFaults(partition, []);
    },
  };
}

function named(who: string, partitions: Readonly<Record<string, Partition>>): readonly Fault[] {
  return Object.entries(partitions).map(([kind, partition]) =>
    onLinks(`${who} ${kind}`, partition),
  );
}

function flapping(what: string, partition: Partition): Fault {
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
function jumping(who: "leader" | "follower"): Fault {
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
