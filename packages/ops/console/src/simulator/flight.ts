import type { Millis } from "@holdfast/base";
import type { Message } from "@holdfast/raft";

/** The client's place among the nodes. */
export const CLIENT = 0;

/** Between the client and a node. */
export type ClientMessage =
  | { readonly kind: "write"; readonly number: number }
  | { readonly kind: "acknowledged"; readonly number: number; readonly index: number }
  | { readonly kind: "rejected"; readonly number: number; readonly leader: number | undefined };

/** A message on its way. */
export interface Flight {
  readonly key: number;
  readonly from: number;
  readonly to: number;
  readonly sentAt: Millis;
  readonly arrivesAt: Millis;
  readonly content: Message | ClientMessage;
  /** When a cut link or a dead node swallows it. */
  lostAt: Millis | undefined;
}
