import { assert, HoldfastError, type Millis, messageOf } from "@holdfast/base";
import { describeStep, takeMemberStep } from "@holdfast/client/core";
import { parseClusterConfig } from "@holdfast/config";
import { KubernetesError, kubernetes } from "./kubernetes-api.ts";
import { type Pod, phaseOf, type StatefulSet, secretOf, whyDown } from "./kubernetes-objects.ts";
import { nextStep, type Step } from "./next-step.ts";
import { CALL } from "./node-client.ts";
import { type Observed, Observer, type Release, updateState } from "./observer.ts";
import { fillPeerSecret, whyNoPeer } from "./peer-secret.ts";
import { type Progress, ProgressReporter } from "./progress.ts";

/** The delay before the next reconciliation, in ms. */
const PAUSE_MS = { Step: 100, Waiting: 500, Blocked: 2_000, Complete: 2_000 };
/** The HTTP statuses of a step that lost a race with another change. */
const CONFLICTS = [409, 429];

/** Reconciles one StatefulSet with one declaration, one step per round. */
export class Controller {
  /** Whether the last round observed the declared state. */
  isComplete = false;
  readonly #name: string;
  readonly #declaration: string;
  readonly #observer = new Observer();
  readonly #reporter = new ProgressReporter();

  /** @param declaration The checksum that the chart sets on the StatefulSet and on this pod. */
  constructor(name: string, declaration: string) {
    this.#name = name;
    this.#declaration = declaration;
  }

  /** Resolves with the delay before the next round. Never rejects. */
  async round(): Promise<Millis> {
    const progress = await this.#round().catch((failure: unknown) => {
      this.#observer.pause();
      return progressAfter(failure);
    });
    this.#reporter.log(progress);
    this.isComplete = progress.reason === "Complete";
    return PAUSE_MS[progress.reason];
  }

  async #round(): Promise<Progress> {
    const set = await this.#statefulSet();
    const instance = set.metadata.labels?.["app.kubernetes.io/instance"];
    const { items } = await kubernetes<{ items: Pod[] }>(
      "get",
      `pods?labelSelector=app.kubernetes.io/name=holdfast,app.kubernetes.io/instance=${instance}`,
    );
    if (declarationOf(set) !== this.#declaration) return this.#standBy(set, items);
    const progress = await this.#reconcile(set, items).catch(progressAfter);
    await this.#reporter.publish(set, progress);
    return progress;
  }

  /** Reports why the responsible controller is not running, since it cannot do so itself. */
  async #standBy(set: StatefulSet, pods: readonly Pod[]): Promise<Progress> {
    this.#observer.pause();
    const responsible = pods.find((pod) => declarationOf(pod) === declarationOf(set));
    const problem = responsible === undefined ? "it has no pod" : whyDown(responsible);
    if (problem === undefined)
      return waiting("another controller manages this revision of the StatefulSet");
    const progress = waiting(`the new controller is not running: ${problem}`);
    await this.#reporter.publish(set, progress);
    return progress;
  }

  async #reconcile(set: StatefulSet, allPods: readonly Pod[]): Promise<Progress> {
    // Until then, the status shows the previous template's revision.
    if (set.status.observedGeneration !== set.metadata.generation)
      return waiting("Kubernetes has not processed the StatefulSet yet");
    const file = set.spec.template.metadata.annotations?.["holdfast/cluster-file"] ?? "";
    const { nodes } = parseClusterConfig(file, "the chart's cluster file");
    const pods = allPods.filter(({ metadata }) => nodes.some(({ id }) => id === metadata.name));
    const release = { set, nodes, pods };
    const observed = await this.#observer.observe(release);
    await preparePeerSecret(release);
    const step = nextStep(observed.seen);
    if (step.kind === "wait") return waiting(step.reason);
    // Slow nodes may have delayed the observation by seconds.
    const now = await this.#statefulSet();
    if (
      now.metadata.generation !== set.metadata.generation ||
      declarationOf(now) !== this.#declaration
    )
      return waiting("the StatefulSet has changed");
    if (step.kind === "done")
      return { reason: "Complete", message: "members and pods match the declared state" };
    return { reason: "Step", message: await take(step, { ...release, set: now }, observed) };
  }

  #statefulSet(): Promise<StatefulSet> {
    return kubernetes("get", `statefulsets/${this.#name}`);
  }
}

/** Resolves with a description of the step. */
async function take(
  step: Exclude<Step, { kind: "wait" | "done" }>,
  { set, pods }: Release,
  { seen, state, client }: Observed,
): Promise<string> {
  switch (step.kind) {
    case "resize": {
      // The recorded size must cover all pods, even if this process exits between these calls.
      const larger = await updateState(state, { size: String(Math.max(seen.size, step.size)) });
      await scale(set, step.replicas);
      await updateState(larger, { size: String(step.size) });
      return `scale to ${step.replicas} replicas`;
    }
    case "delete-pod":
    case "evict-pod": {
      const { name } = step;
      const { uid, resourceVersion } = (pods.find((pod) => pod.metadata.name === name) as Pod)
        .metadata;
      const deleteOptions = { preconditions: { uid, resourceVersion } };
      if (step.kind === "delete-pod") {
        await kubernetes("delete", `pods/${name}`, deleteOptions);
        return `replace unready pod ${name}`;
      }
      await kubernetes("create", `pods/${name}/eviction`, {
        apiVersion: "policy/v1",
        kind: "Eviction",
        metadata: { name },
        deleteOptions: { preconditions: { uid } },
      });
      return `replace pod ${name}`;
    }
    default:
      assert(
        client !== undefined && seen.cluster !== undefined,
        "a membership change requires a quorum",
      );
      await takeMemberStep(step, seen.cluster, client, CALL);
      return describeStep(step);
  }
}

/** @throws Error if a pod with the declared secret could not connect to the ready ones */
async function preparePeerSecret({ set, pods, nodes }: Release): Promise<void> {
  const { name } = set.metadata;
  const secret = secretOf(set.spec.template, "peer") ?? "";
  const hosts = nodes.map(({ peer }) => peer.replace(/:\d+$/, ""));
  if (secret === `${name}-peers`) await fillPeerSecret(name, hosts);
  for (const { id, peer } of nodes) {
    const pod = pods.find(({ metadata }) => metadata.name === id);
    if (pod === undefined || phaseOf(pod) !== "ready" || secretOf(pod, "peer") === secret) continue;
    const problem = await whyNoPeer(secret, peer);
    if (problem === undefined) continue;
    throw new Error(
      `pods using secret ${secret} cannot connect to ${id} (${problem}): add both CAs to ca.crt in ${secret} and ${secretOf(pod, "peer")}, or roll back`,
    );
  }
}

function scale({ metadata }: StatefulSet, replicas: number): Promise<unknown> {
  const { name, resourceVersion } = metadata;
  return kubernetes("apply", `statefulsets/${name}/scale`, {
    apiVersion: "autoscaling/v1",
    kind: "Scale",
    metadata: { name, resourceVersion },
    spec: { replicas },
  });
}

function declarationOf({ metadata }: Pod | StatefulSet): string | undefined {
  return metadata.annotations?.["holdfast/declaration"];
}

function waiting(message: string): Progress {
  return { reason: "Waiting", message };
}

/** An unknown outcome is harmless, because the next round observes again. */
function progressAfter(failure: unknown): Progress {
  const isTemporary =
    failure instanceof HoldfastError
      ? failure.retryable || failure.outcome === "unknown"
      : failure instanceof KubernetesError && CONFLICTS.includes(failure.status);
  return { reason: isTemporary ? "Waiting" : "Blocked", message: messageOf(failure) };
}
