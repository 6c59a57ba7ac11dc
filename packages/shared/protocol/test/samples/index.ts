// Commands for the tests of this package and of the state machine.

export * from "./arbitraries.ts";
export * from "./builders.ts";
export * from "./golden-file.ts";
export * from "./golden-samples.ts";
