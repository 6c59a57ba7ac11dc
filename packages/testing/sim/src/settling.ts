/** Calls `then` after all promise callbacks that can run have run. */
export type Settle = (then: () => void) => void;

/** The event loop of the process that runs the simulation. */
export interface EventLoop {
  /** Runs after promise callbacks, as `process.nextTick` does. */
  tick(run: () => void): void;
  /** Runs after I/O, as `setImmediate` does. */
  turn(run: () => void): void;
}

/** Signals and messages are handled once per this number of events. */
const IO_EVERY = 1_000;
const READY = Promise.resolve();

/** Returns a {@link Settle} that uses ticks, because they are faster than event-loop iterations. */
export function settling({ tick, turn }: EventLoop): Settle {
  let events = 0;
  let then: () => void;
  const next = (): void => tick(then);
  return (goOn) => {
    events++;
    if (events % IO_EVERY === 0) return turn(goOn);
    then = goOn;
    // A tick requested in a tick runs before promise callbacks. One requested in a promise callback
    // runs after them.
    void READY.then(next);
  };
}
