// The Kubernetes object fields that the controller reads.

type Texts = Readonly<Record<string, string>>;

interface Metadata {
  readonly name: string;
  readonly namespace: string;
  readonly uid: string;
  readonly resourceVersion: string;
  readonly generation?: number;
  readonly deletionTimestamp?: string;
  readonly labels?: Texts;
  readonly annotations?: Texts;
}

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly message?: string;
}

interface ContainerStatus {
  readonly state: {
    readonly running?: object;
    readonly waiting?: { readonly reason?: string };
  };
  readonly lastState?: { readonly terminated?: { readonly message?: string } };
}

interface Variable {
  readonly name: string;
  readonly valueFrom?: { readonly secretKeyRef?: { readonly name: string; readonly key: string } };
}

export interface PodTemplate {
  readonly metadata: Metadata;
  readonly spec: {
    readonly containers?: readonly { readonly env?: readonly Variable[] }[];
    readonly volumes?: readonly {
      readonly name: string;
      readonly secret?: { readonly secretName: string };
    }[];
  };
}

export interface Pod extends PodTemplate {
  readonly status: {
    readonly conditions?: readonly Condition[];
    readonly initContainerStatuses?: readonly ContainerStatus[];
    readonly containerStatuses?: readonly ContainerStatus[];
  };
}

export interface StatefulSet {
  readonly metadata: Metadata;
  readonly spec: {
    readonly replicas: number;
    readonly template: PodTemplate;
  };
  readonly status: {
    readonly observedGeneration?: number;
    readonly updateRevision?: string;
    readonly conditions?: readonly Condition[];
  };
}

/** A config map, or a secret, whose values are in base64. */
export interface DataObject {
  readonly metadata: Metadata;
  readonly data?: Texts;
}

/** The name of a port's TLS secret; `undefined` without TLS. */
export function secretOf({ spec }: PodTemplate, port: "client" | "peer"): string | undefined {
  return spec.volumes?.find(({ name }) => name === port)?.secret?.secretName;
}

export function phaseOf({
  metadata,
  status,
}: Pod): "down" | "initializing" | "running" | "ready" | "terminating" {
  const runs = ({ state }: ContainerStatus): boolean => state.running !== undefined;
  if (metadata.deletionTimestamp !== undefined) return "terminating";
  if (status.conditions?.some((one) => one.type === "Ready" && one.status === "True"))
    return "ready";
  if (status.containerStatuses?.some(runs)) return "running";
  return status.initContainerStatuses?.some(runs) ? "initializing" : "down";
}

/** Why a pod is not running, according to the scheduler or the kubelet. */
export function whyDown({ status }: Pod): string | undefined {
  const { conditions = [], initContainerStatuses = [], containerStatuses = [] } = status;
  const waiting = [...initContainerStatuses, ...containerStatuses].find(
    ({ state }) => state.waiting,
  );
  if (waiting === undefined) return conditions.find(({ type }) => type === "PodScheduled")?.message;
  const lastLine = waiting.lastState?.terminated?.message?.trim().split("\n").at(-1);
  return [waiting.state.waiting?.reason, lastLine].filter(Boolean).join(": ");
}
