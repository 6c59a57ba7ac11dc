import { messageOf } from "@holdfast/base";
import { CONTROLLER_NAME, kubernetes } from "./kubernetes-api.ts";
import type { StatefulSet } from "./kubernetes-objects.ts";

/** The maximum length of a Kubernetes event message. */
const MESSAGE_CHARS_MAX = 1024;
/** The minimum time between events with the same reason, except steps, in ms. */
const EVENT_EVERY_MS = 5_000;

export interface Progress {
  readonly reason: "Complete" | "Step" | "Waiting" | "Blocked";
  readonly message: string;
}

/** Reports the controller's progress in its log, as events and as a StatefulSet condition. */
export class ProgressReporter {
  #logged = "";
  #event = { reason: "", message: "", at: 0 };

  log({ reason, message }: Progress): void {
    if (message === this.#logged) return;
    this.#logged = message;
    const level = reason === "Blocked" ? "warn" : "info";
    process.stdout.write(`${JSON.stringify({ level, time: new Date(), reason, msg: message })}\n`);
  }

  /** Never rejects, because the next round reports again. */
  async publish(set: StatefulSet, { reason, message }: Progress): Promise<void> {
    this.log({ reason, message });
    const short = { reason, message: message.slice(0, MESSAGE_CHARS_MAX) };
    await Promise.all([setCondition(set, short), this.#createEvent(set, short)]).catch((failure) =>
      this.log({ reason: "Blocked", message: messageOf(failure) }),
    );
  }

  async #createEvent({ metadata }: StatefulSet, { reason, message }: Progress): Promise<void> {
    const last = this.#event;
    const at = performance.now();
    const isEarly = reason !== "Step" && reason === last.reason && at - last.at < EVENT_EVERY_MS;
    if (message === last.message || isEarly) return;
    this.#event = { reason, message, at };
    const { name, namespace, uid } = metadata;
    await kubernetes("create", "events", {
      metadata: { generateName: `${name}.controller-` },
      involvedObject: { apiVersion: "apps/v1", kind: "StatefulSet", name, namespace, uid },
      source: { component: CONTROLLER_NAME },
      type: reason === "Blocked" ? "Warning" : "Normal",
      reason,
      message,
      firstTimestamp: new Date(),
      lastTimestamp: new Date(),
    });
  }
}

/** Helm 4 and Flux wait while this condition is true, and show its message after a timeout. */
async function setCondition({ metadata, status }: StatefulSet, progress: Progress): Promise<void> {
  if (status.conditions?.some(({ message }) => message === progress.message)) return;
  const isComplete = progress.reason === "Complete";
  const condition = { type: "Reconciling", status: isComplete ? "False" : "True", ...progress };
  await kubernetes("merge", `statefulsets/${metadata.name}/status`, {
    status: { conditions: [condition] },
  });
}
