import type { ClusterId, StoreId } from "@holdfast/base";
import { COUNT } from "@holdfast/replica";
import { z } from "zod";
import { type Founder, KEYSPACE_ID, STORE_ID } from "../catalogue.ts";

/** What a recovery or a restore has begun (decision 73). A cluster without either has none. */
export interface Generation {
  readonly cluster: ClusterId;
  /**
   * When it began, in ms since 1970, but after the generation before it. 0 after a separate restore
   * on each node.
   */
  readonly at: number;
  /** The node that began it. Orders two generations of the same time. Empty for a restore. */
  readonly by: string;
  /** The cluster whose backup this one was restored from. */
  readonly restoredFrom?: ClusterId | undefined;
  /** The stores of `default` that enter it with their data. */
  readonly survivors: readonly StoreId[];
  /** The members that the operator has declared lost. */
  readonly lost: readonly Founder[];
  /** The keyspaces of which no survivor had a replica. */
  readonly abandoned: readonly ClusterId[];
  /** The id of the plan that the operator has confirmed. */
  readonly plan: string;
}

const WORD = z.string().regex(/^[\w.-]{0,253}$/);

const GENERATION: z.ZodType<Generation> = z.object({
  cluster: KEYSPACE_ID,
  at: COUNT,
  by: WORD,
  restoredFrom: KEYSPACE_ID.optional(),
  survivors: z.array(STORE_ID),
  lost: z.array(z.object({ name: WORD, storeId: STORE_ID })),
  abandoned: z.array(KEYSPACE_ID),
  plan: WORD,
});

/** Returns JSON in ASCII. Equal generations have equal texts. */
export function encodeGeneration(generation: Generation): string {
  return JSON.stringify(GENERATION.parse(generation));
}

/** Returns `undefined` if the text is no generation. */
export function decodeGeneration(text: string | undefined): Generation | undefined {
  try {
    return text === undefined ? undefined : GENERATION.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}

/** The first generation of a restored cluster. A snapshot of etcd names no source. */
export function restoredGeneration(cluster: ClusterId, source: number, at: number): Generation {
  const restoredFrom = KEYSPACE_ID.safeParse(source).data;
  return { cluster, at, by: "", restoredFrom, survivors: [], lost: [], abandoned: [], plan: "" };
}

/** Whether a restore has begun the generation, and not a recovery. */
export function isRestore({ by }: Generation): boolean {
  return by === "";
}

/** Whether `next` takes the place of the generation `former` of `cluster`. */
export function replaces(
  next: Generation,
  cluster: ClusterId,
  former: Generation | undefined,
): boolean {
  if (next.cluster !== cluster) return next.restoredFrom === cluster;
  if (former?.cluster !== cluster) return true;
  return next.at === former.at ? next.by > former.by : next.at > former.at;
}
