import { FIRST_GROUP } from "@holdfast/base";
import { rowLayout } from "@holdfast/state-machine";
import type { Engine } from "@holdfast/storage";

/** Lets a state keep large blocks in value files (decision 84). */
export function separateValues(engine: Engine): void {
  engine.separateValues?.(rowLayout(FIRST_GROUP).blockPrefix);
}
