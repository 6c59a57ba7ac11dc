import type { Duplex } from "node:stream";
import type { Cancel, Clock } from "@holdfast/base";

/**
 * Closes an incoming connection without a complete request or an identified peer. A request that
 * has only begun does not count as activity, so that such a client cannot occupy one of the few
 * connections forever.
 */
export class ConnectionActivity {
  #isHeard = false;
  /** Streams with an identified peer. */
  #streams = 0;

  /** An idle connection is closed within twice the idle time. */
  constructor(socket: Duplex, clock: Clock, idleMs: number) {
    let cancel: Cancel = () => undefined;
    const look = (): void => {
      if (!this.#isHeard && this.#streams === 0) {
        socket.destroy();
        return;
      }
      this.#isHeard = false;
      cancel = clock.timer(idleMs, look);
    };
    cancel = clock.timer(idleMs, look);
    socket.once("close", () => cancel());
  }

  /** Call this when a complete request has arrived. */
  heard(): void {
    this.#isHeard = true;
  }

  /** A peer has identified itself on a stream. Call the returned function when the stream ends. */
  introduced(): () => void {
    this.#streams += 1;
    return () => {
      this.#streams -= 1;
    };
  }
}
