import { type Engine, StateCorruptError } from "@holdfast/storage";

/**
 * Makes each iteration over a later snapshot fail, like an iteration of LevelDB over a corrupted
 * row.
 */
export function corruptSnapshots(engine: Engine): StateCorruptError {
  const corruption = new StateCorruptError("state.1", { cause: new Error("corruption") });
  const take = engine.snapshot.bind(engine);
  const cursor = { next: () => Promise.reject(corruption), close: () => Promise.resolve() };
  engine.snapshot = () => Object.assign(take(), { cursor: () => cursor });
  return corruption;
}
