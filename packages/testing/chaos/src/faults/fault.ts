/** Ends a fault. */
export type EndFault = () => Promise<void>;

/** A fault of particular nodes or links. */
export interface Fault {
  /** For the output and the charts, such as `killed n1`. */
  readonly what: string;
  begin(): Promise<EndFault>;
}

/**
 * Begins the faults in order, and resolves with the result of `during`. Before that it ends them in
 * the reverse order, also after a failure.
 */
export async function withFaults<Result>(
  [first, ...others]: readonly Fault[],
  during: () => Promise<Result>,
): Promise<Result> {
  if (first === undefined) return during();
  const end = await first.begin();
  try {
    return await withFaults(others, during);
  } finally {
    await end();
  }
}
