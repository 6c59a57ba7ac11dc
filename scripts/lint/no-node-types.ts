// One import of a library can bring Node's types into packages/tsconfig.pure.json, which would then
// accept anything. `tsc --explainFiles` shows the import.

// @ts-expect-error
export type Process = typeof process;
