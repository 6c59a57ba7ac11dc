import { expect, test } from "vitest";
import { leaderOf, statusOf, votersOf } from "../src/cluster-status.ts";
import { Operator } from "../src/faults/operator.ts";
import type { Machine } from "../src/machine/machine.ts";
import { planOf } from "../src/run-seed.ts";
import { SimulatedCluster } from "../src/simulated-cluster.ts";
import { settle } from "./settle.ts";

const WITHIN_MS = 300_000;

test.for(process.env["TESTS"] === "release" ? [1, 2, 3, 4, 5, 6, 7, 8] : [1, 2])(
  "seed %i: a forced member keeps its entries through power cuts, and its cluster grows again",
  async (seed) => {
    const plan = { ...planOf(seed), nodes: 3, standbys: 0 };
    const cluster = new SimulatedCluster({ seed, plan, settle, eventsMax: 1_000_000 });
    const { machines } = cluster;
    const dice = cluster.stream("test");
    const until = async (isOver: () => boolean) => {
      await cluster.run(WITHIN_MS, isOver);
      expect(isOver()).toBe(true);
    };
    cluster.startAll();
    // They compare the hash of each entry with that of the former cluster.
    cluster.startChecks();
    await until(() => leaderOf(machines) !== undefined);
    await cluster.runUntilResolved(cluster.clients.userClients.prepare(), WITHIN_MS);
    cluster.clients.start();
    await until(() => cluster.agreement.applied > 30 && leaderOf(machines) !== undefined);
    cluster.clients.stop();
    const survivor = leaderOf(machines) as Machine;
    const former = votersOf(machines).filter((machine) => machine !== survivor);
    const { revision = 0 } = statusOf(survivor) ?? {};
    for (const machine of machines) cluster.turnOff(machine, true);

    survivor.forcesNewCluster = true;
    for (let events = 1; events < 200; events += 1 + (events >> 2)) {
      const end = cluster.timeline.events + events;
      cluster.start(survivor);
      await until(() => cluster.timeline.events >= end);
      cluster.turnOff(survivor, true);
    }
    cluster.start(survivor);
    await until(() => leaderOf(machines) === survivor);
    survivor.forcesNewCluster = false;
    for (const machine of former) {
      cluster.start(machine);
      await until(() => machine.process?.node?.supersededReason !== undefined);
      cluster.wipe(machine);
    }
    cluster.startAll();
    new Operator(cluster).requestAll(dice);

    await until(() => former.every((machine) => votersOf(machines).includes(machine)));
    expect(await cluster.runUntilSettled(WITHIN_MS)).toBe(true);
    for (const machine of former)
      expect(statusOf(machine)?.revision).toBeGreaterThanOrEqual(revision);
  },
);
