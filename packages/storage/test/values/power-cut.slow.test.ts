import { messageOf } from "@holdfast/base";
import { expect, test } from "vitest";
import * as storage from "../../src/index.ts";
import { type Mutant, storageWith } from "../power-cut/mutants.ts";
import { runWithCrashes } from "./crash-run.ts";

const SEEDS = 150;
const at = (name: string): string => `packages/storage/src/values/${name}.ts`;

/** One for each rule of order in decision 84. */
const MUTANTS: Readonly<Record<string, Mutant>> = {
  "a pointer is durable before its value": {
    file: at("value-writer"),
    line: "await this.#files.sync(file);",
    instead: "",
  },
  "a pointer is durable before the name of its file": {
    file: at("value-files"),
    line: "await files.syncDirectory(directory);",
    instead: "",
  },
  "the list of files misses a deletion": {
    file: at("value-writer"),
    line: "large.length > 0 || replacedBytes > 0",
    instead: "large.length > 0",
  },
  "a file is removed before the batch that empties it is durable": {
    file: at("value-writer"),
    line: "for (const [number] of emptied) files.delete(number);",
    instead: "for (const [n] of emptied) { files.delete(n); this.#files.retire(n, 0); }",
  },
  "a file is removed while a snapshot reads it": {
    file: at("value-files"),
    line: "Promise.all(readers.map(({ ended }) => ended))",
    instead: "Promise.resolve()",
  },
  "a collection copies a value that a batch has replaced meanwhile": {
    file: at("value-collector"),
    line: "await this.#writer.write(() => this.#liveRows(file, step.records));",
    instead:
      "const rows = this.#liveRows(file, step.records); await this.#writer.write(() => rows);",
  },
  "a start keeps the files of a batch that never became durable": {
    file: at("value-files"),
    line: "for (const name of names) await files.unlink(",
    instead: "for (const name of []) await files.unlink(",
  },
};

async function firstFailure(build: typeof storage): Promise<string | undefined> {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const failure = await runWithCrashes(build, seed).catch(messageOf);
    if (failure !== undefined) return `seed ${seed}: ${failure}`;
  }
  return undefined;
}

test("value files lose nothing and keep no garbage after kills and power cuts", async () => {
  expect(await firstFailure(storage)).toBeUndefined();
});

test.for(Object.entries(MUTANTS))(
  "the test detects that %s",
  { tags: "release" },
  async ([, mutant]) => {
    expect(await firstFailure(await storageWith(mutant))).toMatch(/^seed /);
  },
);
