/** Resolves with whether `work` has ended within `ms`. Rejects if `work` fails before that. */
export function completesWithin(work: Promise<unknown>, ms: number): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(resolve, ms, false);
    void work.then(() => resolve(true), reject).finally(() => clearTimeout(timer));
  });
}
