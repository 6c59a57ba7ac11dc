/**
 * How important a request is. An overloaded node serves `critical` requests first, and rejects
 * `background` ones first.
 */
export type Priority = "critical" | "normal" | "background";

/** Returns the priority with this name, and `normal` for all other texts. */
export function priorityOf(name: unknown): Priority {
  return name === "critical" || name === "background" ? name : "normal";
}
