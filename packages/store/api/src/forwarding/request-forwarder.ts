import { HoldfastError, type MemberId, type Millis, RenewedSet } from "@holdfast/base";
import type { PeerRequest, PeerRequests } from "@holdfast/replica";

/** One step of a long-running call, which a peer or the local replica can run. */
export interface Step<Request, Response, Result> {
  readonly type: PeerRequest<Request, Response>;
  body(): Request;
  resultOf(response: Response): Result;
  runHere(): Promise<Result>;
}

/** How long a peer may take for an idempotent step before the next one is asked, in ms. */
export const STEP_MS_MAX: Millis = 2_000;

/**
 * Sends the steps of watches, keep-alives, locks and elections to a peer while the local replica
 * cannot serve promptly. The calls themselves stay on this node, so they outlive every change of
 * the route (decision 86).
 */
export class RequestForwarder {
  readonly #restarts = new RenewedSet<() => void>();
  #requests: PeerRequests | undefined;
  #peers: readonly MemberId[] = [];

  /** Whether steps go to a peer. */
  get isActive(): boolean {
    return this.#peers.length > 0;
  }

  /** @param peers In the order of preference. Without any, steps run on the local replica. */
  route(requests: PeerRequests, peers: readonly MemberId[]): void {
    const [first] = this.#peers;
    this.#requests = requests;
    this.#peers = peers;
    if (first === undefined ? peers.length === 0 : peers.includes(first)) return;
    for (const restart of [...this.#restarts]) restart();
  }

  /** Runs a step that is safe to repeat. It starts again on the new route if that changes. */
  idempotent<Request, Response, Result>(step: Step<Request, Response, Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      let latest = 0;
      const start = (): void => {
        const attempt = ++latest;
        const run = this.isActive ? this.#run(step, STEP_MS_MAX, mayRepeat) : step.runHere();
        run.then(
          (result) => {
            this.#restarts.delete(start);
            resolve(result);
          },
          (failure: unknown) => {
            if (attempt !== latest) return;
            this.#restarts.delete(start);
            reject(failure);
          },
        );
      };
      this.#restarts.add(start);
      start();
    });
  }

  /** Runs a write. It moves on only from a peer that has certainly not applied it. */
  atMostOnce<Request, Response, Result>(
    step: Step<Request, Response, Result>,
    timeoutMs: Millis,
  ): Promise<Result> {
    return this.isActive ? this.#run(step, timeoutMs, wasNotApplied) : step.runHere();
  }

  async #run<Request, Response, Result>(
    step: Step<Request, Response, Result>,
    timeoutMs: Millis,
    mayContinue: (failure: HoldfastError) => boolean,
  ): Promise<Result> {
    const requests = this.#requests as PeerRequests;
    for (const peer of this.#peers) {
      try {
        return step.resultOf(await requests.request(peer, step.type, step.body(), timeoutMs));
      } catch (error) {
        if (!(error instanceof HoldfastError && mayContinue(error))) throw error;
      }
    }
    return step.runHere();
  }
}

function wasNotApplied({ retryable, outcome }: HoldfastError): boolean {
  return retryable && outcome === "not-applied";
}

function mayRepeat({ retryable, outcome }: HoldfastError): boolean {
  return retryable || outcome === "unknown";
}
