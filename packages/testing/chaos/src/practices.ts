import { repositoryUrl } from "@holdfast/base/node";
import { flashSale } from "./demos/flash-sale.ts";
import { ledger } from "./demos/ledger.ts";
import { sessions } from "./demos/sessions.ts";
import { tenants } from "./demos/tenants.ts";
import type { Practice, Shown } from "./practice.ts";
import { showBackup } from "./practices/backup.ts";
import { showBalancing } from "./practices/balancing.ts";
import { showCircuitBreaker } from "./practices/circuit-breaker.ts";
import { showDegradation } from "./practices/degradation.ts";
import { showDocumentation } from "./practices/documentation.ts";
import { showHealing } from "./practices/healing.ts";
import { showFullQuota } from "./practices/isolation.ts";
import { showMonitoring } from "./practices/monitoring.ts";
import { showOverload } from "./practices/overload.ts";
import { showRedundancy } from "./practices/redundancy.ts";
import { showRegions } from "./practices/regions.ts";
import { showReturningClients } from "./practices/returning-clients.ts";
import { showScaling } from "./practices/scaling.ts";
import { showScrubbing } from "./practices/scrubbing.ts";
import { showServices } from "./practices/services.ts";
import { showSpreadLeaders, showSpreadReplicas } from "./practices/spreading.ts";
import { runScenario } from "./run-scenario.ts";
import { readScenario, scenarioPath } from "./scenario.ts";

const DEPLOY_PAGE = repositoryUrl("docs/guides/deploy.md");

/** The practices of each chapter, in the order of `docs/guides/resilience.md`. */
export const CHAPTERS: readonly {
  readonly title: string;
  readonly practices: readonly Practice[];
}[] = [
  {
    title: "Fault tolerance",
    practices: [
      { id: "redundancy", name: "Redundancy", run: showRedundancy },
      { id: "failover", name: "Failover", run: byScenario("leader-killed") },
      { id: "replication", name: "Replication", run: byScenario("all-killed") },
      {
        id: "isolation",
        name: "Isolation",
        run: inTurn(byScenario("slow-follower"), showFullQuota, tenants),
      },
      {
        id: "degradation",
        name: "Graceful degradation",
        run: inTurn(showDegradation, showOverload),
      },
      { id: "recovery", name: "Automatic recovery", run: byScenario("damaged-files") },
    ],
  },
  {
    title: "Resilience",
    practices: [
      { id: "monitoring", name: "Monitoring and analytics", run: showMonitoring },
      { id: "fault-injection", name: "Fault injection testing", run: byScenario("mixed-faults") },
      { id: "microservices", name: "Microservices architecture", run: showServices },
      {
        id: "circuit-breaker",
        name: "Circuit breakers",
        run: inTurn(showCircuitBreaker, showReturningClients),
      },
      { id: "healing", name: "Automated healing", run: showHealing },
      { id: "scaling", name: "Dynamic scaling", run: inTurn(showScaling, showSpreadReplicas) },
    ],
  },
  {
    title: "Best practices",
    practices: [
      {
        id: "zones",
        name: "Redundancy across data centers",
        run: inTurn(byScenario("zone-lost"), showRegions),
      },
      { id: "backup", name: "Backup and restore", run: showBackup },
      { id: "decentralized", name: "Decentralized systems", run: byScenario("each-node-killed") },
      { id: "shutdown", name: "Graceful shutdowns", run: byScenario("rolling-restart") },
      { id: "continuous-monitoring", name: "Continuous monitoring", run: showScrubbing },
      {
        id: "documentation",
        name: "Documentation",
        run: (print) => showDocumentation(DEPLOY_PAGE, print),
      },
      { id: "immutable", name: "Immutable infrastructure", run: byScenario("node-replaced") },
      { id: "balancing", name: "Load balancing", run: inTurn(showBalancing, showSpreadLeaders) },
    ],
  },
  {
    title: "Use cases",
    practices: [
      { id: "flash-sale", name: "E-commerce platforms", run: flashSale },
      { id: "ledger", name: "Financial transactions", run: ledger },
      { id: "tenants", name: "Cloud services", run: tenants },
      { id: "sessions", name: "Telecommunications systems", run: sessions },
    ],
  },
];

export const PRACTICES: readonly Practice[] = CHAPTERS.flatMap(({ practices }) => practices);

/** Tests a practice with one of the scenarios in `cluster-configs/chaos`. */
export function byScenario(name: string): Practice["run"] {
  return async (print) => runScenario(await readScenario(scenarioPath(name)), print);
}

/** Tests a practice in several runs, each with its own cluster. */
function inTurn(...runs: readonly Practice["run"][]): Practice["run"] {
  return async (print) => {
    const shown: Shown[] = [];
    for (const run of runs) shown.push(await run(print));
    return {
      did: shown.map(({ did }) => did).join("; then "),
      found: shown.map(({ found }) => found).join("; then "),
      isCorrect: shown.every((one) => one.isCorrect),
      budgets: shown.flatMap(({ budgets }) => budgets),
      outcomes: shown.flatMap(({ outcomes }) => outcomes),
    };
  };
}
