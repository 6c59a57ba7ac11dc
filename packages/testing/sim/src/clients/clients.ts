import { HistoryRecorder } from "@holdfast/checker";
import type { RandomStreams } from "../dice.ts";
import { LeaseChecker } from "../invariants/lease-checker.ts";
import { LockChecker } from "../invariants/lock-checker.ts";
import { PermissionChecker } from "../invariants/permission-checker.ts";
import { UniqueWrites } from "../invariants/unique-writes.ts";
import { WatchChecker } from "../invariants/watch-checker.ts";
import type { Plan } from "../plan/plan.ts";
import { QueueClients } from "../queues/queue-clients.ts";
import { BankClients } from "./bank-clients.ts";
import { Compactor } from "./compactor.ts";
import { EtcdClients } from "./etcd-clients.ts";
import { ExpiryClient } from "./expiry-client.ts";
import { FinalRequests } from "./final-requests.ts";
import { LeaseClients } from "./lease-clients.ts";
import { LockClients } from "./lock-clients.ts";
import { SdkClients } from "./sdk-clients.ts";
import { UserClients } from "./user-clients.ts";
import { WatchClients } from "./watch-clients.ts";
import type { Workload } from "./workload.ts";

/** All clients of a cluster, with the checkers of their responses. */
export class Clients {
  readonly workload: Workload;
  readonly history: HistoryRecorder;
  readonly uniqueWrites: UniqueWrites = new UniqueWrites();
  readonly sdkClients: SdkClients;
  readonly bankClients: BankClients;
  readonly queueClients: QueueClients;
  readonly leaseClients: LeaseClients;
  readonly watchClients: WatchClients;
  readonly finalRequests: FinalRequests;
  readonly userClients: UserClients;
  readonly lockChecker: LockChecker = new LockChecker();
  readonly #etcdClients: EtcdClients;
  readonly #lockClients: LockClients;
  readonly #expiryClient: ExpiryClient;
  readonly #compactor: Compactor;

  /** @param streams gives each kind of client its own random numbers */
  constructor(
    cluster: Omit<Workload, "addresses" | "history" | "uniqueWrites">,
    streams: RandomStreams,
    clockDrift: Plan["clockDrift"],
  ) {
    this.history = new HistoryRecorder({ now: () => cluster.timeline.now });
    const { history, uniqueWrites } = this;
    const addresses = cluster.machines.map(({ clientAddress }) => clientAddress);
    const workload = { ...cluster, addresses, history, uniqueWrites };
    this.workload = workload;
    this.sdkClients = new SdkClients(workload, streams.stream("workload"));
    this.#etcdClients = new EtcdClients(workload, streams.stream("plain"));
    this.leaseClients = new LeaseClients(
      workload,
      streams.stream("leases"),
      new LeaseChecker(clockDrift),
    );
    this.#lockClients = new LockClients(workload, streams.stream("locks"), this.lockChecker);
    this.finalRequests = new FinalRequests(workload, streams.stream("owed"));
    this.userClients = new UserClients(workload, streams.stream("users"), new PermissionChecker());
    this.bankClients = new BankClients(workload, streams.stream("bank"));
    this.#expiryClient = new ExpiryClient(workload, streams.stream("expiry"), clockDrift);
    this.queueClients = new QueueClients(workload, streams.stream("queues"), clockDrift);
    this.#compactor = new Compactor(workload, streams.stream("compactions"));
    this.watchClients = new WatchClients(workload, streams.stream("followers"), new WatchChecker());
  }

  start(): void {
    for (const each of this.#callers) each.start();
    this.#compactor.start();
    this.watchClients.start();
    this.queueClients.start();
  }

  /** Starts no more calls. Watches continue. */
  stop(): void {
    for (const each of this.#callers) each.stop();
    this.#compactor.stop();
    this.queueClients.stop();
  }

  /** The number of calls without a response, apart from compactions and queues. */
  get openCalls(): number {
    return this.#callers.reduce((sum, each) => sum + each.openCalls, 0);
  }

  get #callers() {
    const { sdkClients, leaseClients, userClients, bankClients } = this;
    return [
      sdkClients,
      this.#etcdClients,
      leaseClients,
      this.#lockClients,
      userClients,
      bankClients,
      this.#expiryClient,
    ];
  }
}
