import { type Engine, StateDamagedError } from "@holdfast/storage";

/**
 * Makes each iteration over a later snapshot fail, like an iteration of LevelDB over a damaged row.
 */
export function damageSnapshots(engine: Engine): StateDamagedError {
  const damage = new StateDamagedError("state.1", { cause: new Error("corruption") });
  const take = engine.snapshot.bind(engine);
  const cursor = { next: () => Promise.reject(damage), close: () => Promise.resolve() };
  engine.snapshot = () => Object.assign(take(), { cursor: () => cursor });
  return damage;
}
