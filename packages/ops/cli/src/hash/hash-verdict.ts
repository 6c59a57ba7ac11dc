import type { EndpointHash } from "@holdfast/client";

/** The hash of one node, or the reason why it has not responded. */
export type HashReply =
  | ({ readonly kind: "up"; readonly endpoint: string } & EndpointHash)
  | { readonly kind: "down"; readonly endpoint: string; readonly reason: string };

export interface HashVerdict {
  /** `unclear`: a node did not respond, or the hashes cannot be compared. */
  readonly state: "agree" | "unclear" | "differ";
  readonly sentence: string;
}

/**
 * Decides whether the nodes have the same data. Only hashes with the same revision and compact
 * revision can be compared, because a compaction removes data.
 */
export function hashVerdict(responses: readonly HashReply[]): HashVerdict {
  const up = responses.filter((response) => response.kind === "up");
  const positions = new Map<string, Set<number>>();
  for (const { revision, compactRevision, hash } of up) {
    const position = `${revision}/${compactRevision}`;
    positions.set(position, (positions.get(position) ?? new Set()).add(hash));
  }
  if ([...positions.values()].some((hashes) => hashes.size > 1)) {
    return {
      state: "differ",
      sentence: "DIFFER: nodes have different data at the same revision",
    };
  }
  const [first] = up;
  if (up.length < responses.length) {
    const same = up.length > 1 && positions.size === 1 ? ", and their data matches" : "";
    return unclear(`${up.length} of ${responses.length} nodes responded${same}`);
  }
  if (positions.size > 1)
    return unclear("the nodes had different compact revisions; rerun the command");
  if (first === undefined || up.length < 2)
    return unclear("there is only one node, so nothing to compare");
  return {
    state: "agree",
    sentence: `AGREE: ${up.length} nodes have identical data up to revision ${first.revision}`,
  };
}

function unclear(reason: string): HashVerdict {
  return { state: "unclear", sentence: `UNCLEAR: ${reason}` };
}
