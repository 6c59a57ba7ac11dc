import { setTimeout } from "node:timers/promises";
import type { NodeProcess } from "@holdfast/testkit";
import { CLIENTS, cut } from "../../support/private-network.ts";
import type { GoProgram } from "../load-process.ts";
import { show } from "../report.ts";
import type { Testbed } from "./testbed.ts";

interface Scene {
  readonly bed: Testbed;
  readonly program: GoProgram;
  readonly sick: NodeProcess;
  readonly leader: NodeProcess;
  readonly seconds: number;
  /** Aborted after the measurement. */
  readonly signal: AbortSignal;
}

export interface Fault {
  readonly name: string;
  readonly about: string;
  /** Default: the leader is the sick node. */
  readonly isOnFollower?: boolean;
  /** Whether the row counts toward the mean ratio to etcd's p99. */
  readonly beatsEtcd?: boolean;
  /** The `clientv3` groups that must keep working, besides the one on healthy nodes. */
  readonly protects?: readonly ("all" | "sick")[];
  /** Upper bounds for the cluster's reaction. */
  readonly allows?: Partial<
    Record<"transfers" | "transfers in a minute" | "degraded marks", number>
  >;
  inject(scene: Scene): Promise<unknown>;
}

const DELAY = { delayMs: 50 };
const IOPS = 50;
const NO_REACTION = { transfers: 0, "degraded marks": 0 };
/** An odd count, so that each length serves as both an on and an off phase. */
const TOGGLE_SECONDS = [3, 2, 7, 4, 8];

export const FAULT_FREE: Fault = {
  name: "none",
  about: "no fault",
  allows: NO_REACTION,
  inject: async () => undefined,
};

export const SLOW_LEADER: Fault = {
  name: "leader-delay",
  about: "50 ms delay each way",
  beatsEtcd: true,
  inject: (scene) => impairNode(scene, DELAY),
};

export const FAULTS: readonly Fault[] = [
  FAULT_FREE,
  SLOW_LEADER,
  {
    name: "leader-loss",
    about: "10% packet loss",
    beatsEtcd: true,
    inject: (scene) => impairNode(scene, { loss: 0.1 }),
  },
  {
    name: "leader-pauses",
    about: "paused 600 ms of every second",
    beatsEtcd: true,
    async inject({ sick, signal }) {
      while (!signal.aborted) {
        sick.pause();
        await setTimeout(600);
        sick.resume();
        await setTimeout(400);
      }
    },
  },
  {
    name: "leader-iops",
    about: `disk throttled to ${IOPS} IOPS`,
    beatsEtcd: true,
    protects: ["all", "sick"],
    inject: ({ bed, sick }) => bed.machine(sick).limitWrites(IOPS),
  },
  {
    name: "leader-cpu",
    about: "5% of a CPU",
    inject: ({ bed, sick }) => bed.machine(sick).limitCpu(0.05),
  },
  {
    name: "follower-frozen",
    about: "disk frozen",
    isOnFollower: true,
    protects: ["all", "sick"],
    inject: ({ bed, sick }) => bed.machine(sick).freezeDisk(),
  },
  {
    name: "follower-cut",
    about: "cut from the leader",
    isOnFollower: true,
    protects: ["all", "sick"],
    inject: ({ bed, sick, leader }) => bed.network.setFaults(cut(sick.id, leader.id)),
  },
  {
    name: "follower-isolated",
    about: "cut from both peers",
    isOnFollower: true,
    protects: ["all"],
    inject: (scene) => scene.bed.network.setFaults(cut(scene.sick.id, ...peersOf(scene))),
  },
  {
    name: "follower-cpu",
    about: "2% of a CPU",
    isOnFollower: true,
    inject: ({ bed, sick }) => bed.machine(sick).limitCpu(0.02),
  },
  {
    name: "follower-loss",
    about: "20% packet loss",
    isOnFollower: true,
    inject: (scene) => impairNode(scene, { loss: 0.2 }),
  },
];

/** Conditions to which the cluster must not overreact. */
export const FALSE_POSITIVES: readonly Fault[] = [
  {
    name: "saturated",
    about: "512 more requests in flight",
    allows: NO_REACTION,
    async inject({ bed, program, seconds }) {
      const { answered, failed } = await program.load(bed.cluster, "mixed:512", { seconds });
      show(`  saturating load: ${Math.round(answered)} requests/s, ${failed} failed`);
    },
  },
  {
    name: "slow-disks",
    about: `all disks throttled to ${IOPS} IOPS`,
    allows: NO_REACTION,
    inject: ({ bed }) =>
      Promise.all(bed.cluster.nodes.map((node) => bed.machine(node).limitWrites(IOPS))),
  },
  {
    name: "distant",
    about: "round trips of 2, 30 and 150 ms, with the leader in the worst place",
    allows: { ...NO_REACTION, transfers: 1 },
    inject(scene) {
      const [near = "", far = ""] = peersOf(scene);
      const apart = (a: string, b: string, rttMs: number) =>
        cut(a, b).map((path) => ({ ...path, delayMs: rttMs / 2 }));
      const { id } = scene.leader;
      return scene.bed.impair(scene.program, [
        ...apart(near, far, 2),
        ...apart(id, near, 30),
        ...apart(id, far, 150),
      ]);
    },
  },
  {
    name: "toggling",
    about: "a 50 ms delay toggles every 2 to 8 s, and always hits the current leader",
    allows: { "transfers in a minute": 2 },
    async inject(scene) {
      const switches = new Map<NodeProcess, (isOn: boolean) => Promise<void>>();
      const phase = (at: number) =>
        setTimeout(1000 * (TOGGLE_SECONDS[at % TOGGLE_SECONDS.length] ?? 0));
      for (let at = 0; !scene.signal.aborted; at += 2) {
        const sick = await scene.bed.cluster.leader();
        const turn = switches.get(sick) ?? (await impairNode({ ...scene, sick }, DELAY));
        switches.set(sick, turn);
        await turn(true);
        await phase(at);
        await turn(false);
        await phase(at + 1);
      }
    },
  },
];

function peersOf({ bed, sick }: Scene): readonly string[] {
  return bed.cluster.others(sick).map(({ id }) => id);
}

/** Affects the node's peers and clients alike, as a bad network card does. */
function impairNode(scene: Scene, effect: { readonly delayMs?: number; readonly loss?: number }) {
  const paths = cut(scene.sick.id, CLIENTS, ...peersOf(scene));
  return scene.bed.impair(
    scene.program,
    paths.map((path) => ({ ...path, ...effect })),
  );
}
