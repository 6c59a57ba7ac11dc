// For tests that run the command in their own process. The program starts at main.ts.
export { run } from "./run.ts";
export { processTerminal } from "./terminal.ts";
