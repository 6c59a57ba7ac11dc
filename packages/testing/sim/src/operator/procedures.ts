import { patience } from "../phases.ts";
import type { SimulatedCluster } from "../simulated-cluster.ts";
import { recover, restore } from "./disasters.ts";
import { Ledger } from "./ledger.ts";
import {
  corrupt,
  drain,
  rejoin,
  replaceDisks,
  scale,
  switchRegions,
  upgrade,
} from "./maintenance.ts";
import { OperatedCluster } from "./operated-cluster.ts";

const PROCEDURES: Readonly<Record<string, (operated: OperatedCluster) => Promise<void>>> = {
  replace: replaceDisks,
  switch: switchRegions,
  drain,
  scale,
  rejoin,
  corrupt,
  upgrade,
  recover,
  restore,
};

/** Each step has its own time limit, so this one is only a last resort, in ms. */
const RUN_MS_MAX = 86_400_000;
/** The interval at which all replicas hash their states, in ms. */
const COMPARE_MS = 3_000;

/**
 * Lets an operator execute the procedures of the plan while clients write and faults continue.
 * The operator takes each step as soon as the signals of the nodes allow it (I53 to I56).
 * I1, I14 and I17 hold within each generation.
 */
export function runProcedures(cluster: SimulatedCluster): Promise<void> {
  cluster.startChecks();
  compareStatesLater(cluster);
  return cluster.runUntilResolved(operate(new OperatedCluster(cluster)), RUN_MS_MAX);
}

function compareStatesLater(cluster: SimulatedCluster): void {
  cluster.timeline.after(COMPARE_MS, () => {
    cluster.generations.compareStates(
      () => cluster.marks.hit("states compared"),
      (violation) => cluster.fail(violation),
    );
    compareStatesLater(cluster);
  });
}

async function operate(operated: OperatedCluster): Promise<void> {
  const { cluster } = operated;
  cluster.network.faulty = false;
  operated.turnOff(cluster.machines);
  operated.turnOn(operated.members);
  operated.ledgers = [new Ledger(cluster)];
  for (let number = 0; number < cluster.plan.keyspaces; number++)
    await create(operated, `k${number}`);
  await operated.checkData("liveness");
  operated.startFaults();
  cluster.clients.queueClients.start();
  for (const name of cluster.plan.procedures.split(" ")) {
    const procedure = PROCEDURES[name];
    if (procedure === undefined) throw new Error(`there is no procedure "${name}"`);
    for (const machine of operated.members) await operated.untilReady(machine);
    // This restore begins with an empty store.
    if (procedure === restore) await checkJobs(operated);
    await procedure(operated);
    await operated.checkData("I53");
  }
  for (const ledger of operated.ledgers) ledger.stop();
  if (!cluster.plan.procedures.includes("restore")) await checkJobs(operated);
}

async function checkJobs(operated: OperatedCluster): Promise<void> {
  const { cluster } = operated;
  const { queueClients } = cluster.clients;
  if (!queueClients.isStarted) return;
  operated.stopFaults();
  await queueClients.drain(2 * patience(cluster));
  await queueClients.check();
  operated.startFaults();
}

function create(operated: OperatedCluster, name: string): Promise<void> {
  return operated.until(`${name} exists`, () =>
    operated.ask(async ({ keyspaces }, call) => {
      await keyspaces.refresh(call);
      const keyspace =
        keyspaces.find(name) ?? (await keyspaces.create({ name, replicas: 3 }, call));
      if (operated.ledgers.every((ledger) => ledger.name !== name))
        operated.ledgers = [...operated.ledgers, new Ledger(operated.cluster, keyspace)];
      return undefined;
    }),
  );
}
