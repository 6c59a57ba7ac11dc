export { editValue } from "./edit-value.ts";
export { bytesTarget, type FuzzTarget, scenarioTarget } from "./fuzz-target.ts";
export { mutateBytes } from "./mutate-bytes.ts";
export { pick } from "./pick.ts";
export { FuzzFailure, runFuzz } from "./run-fuzz.ts";
export { ValueShape } from "./value-shape.ts";
