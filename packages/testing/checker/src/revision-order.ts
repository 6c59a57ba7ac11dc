/** A successful operation and the revision in its response header. */
export interface RevisionObservation {
  /**
   * `change`: the revision belongs to this change. `read`: a linearizable read, or an operation
   * that changed nothing or whose response does not show whether it changed anything.
   */
  readonly kind: "change" | "read";
  readonly revision: number;
  readonly client: number | string;
  readonly called: number;
  readonly returned: number;
  readonly text: string;
}

/** Two observations that contradict each other. */
export interface RevisionViolation {
  readonly rule: string;
  readonly earlier: RevisionObservation;
  readonly later: RevisionObservation;
}

/**
 * Checks that the order of revisions respects real time, over all keys, in O(n log n):
 *
 * 1. Each change has its own revision.
 * 2. A change has a higher revision than all responses before its call.
 * 3. A read has at least the revision of all responses before its call.
 */
export function findRevisionViolation(
  observations: readonly RevisionObservation[],
): RevisionViolation | undefined {
  return findSharedRevision(observations) ?? findOutOfOrder(observations);
}

export function explainRevisionViolation({ rule, earlier, later }: RevisionViolation): string {
  return [`revisions contradict real time: ${rule}`, line(earlier), line(later)].join("\n");
}

function findSharedRevision(
  observations: readonly RevisionObservation[],
): RevisionViolation | undefined {
  const changes = new Map<number, RevisionObservation>();
  for (const later of observations) {
    if (later.kind !== "change") continue;
    const earlier = changes.get(later.revision);
    if (earlier !== undefined) return { rule: "two changes share a revision", earlier, later };
    changes.set(later.revision, later);
  }
  return undefined;
}

function findOutOfOrder(
  observations: readonly RevisionObservation[],
): RevisionViolation | undefined {
  const byCall = observations.toSorted((a, b) => a.called - b.called);
  const byReturn = observations.toSorted((a, b) => a.returned - b.returned);
  let highest: RevisionObservation | undefined;
  let answered = 0;
  for (const later of byCall) {
    let next = byReturn[answered];
    while (next !== undefined && next.returned < later.called) {
      if (highest === undefined || next.revision > highest.revision) highest = next;
      answered += 1;
      next = byReturn[answered];
    }
    const rule = highest === undefined ? undefined : ruleBroken(highest.revision, later);
    if (highest !== undefined && rule !== undefined) return { rule, earlier: highest, later };
  }
  return undefined;
}

function ruleBroken(answered: number, later: RevisionObservation): string | undefined {
  if (later.kind === "change") {
    return later.revision <= answered
      ? "a change must have a higher revision than earlier responses"
      : undefined;
  }
  return later.revision < answered
    ? "a read must not have a lower revision than earlier responses"
    : undefined;
}

function line({ called, returned, client, text, revision }: RevisionObservation): string {
  return `  ${called} – ${returned}  client ${client}  ${text}: revision ${revision}`;
}
