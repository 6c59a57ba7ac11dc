import { checkLinearizable } from "@holdfast/checker";
import { readGoModule } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { readRegisterLog, readTextStoreLog } from "./published-history.ts";
import { registerModel } from "./register-model.ts";
import { textStoreModel } from "./text-store-model.ts";

const PORCUPINE = "github.com/anishathalye/porcupine@v1.1.0";
/** The measured time is a fraction of a second. */
const REGISTERS_WITHIN_MS = 10_000;

test("gives the published verdicts for histories of an etcd register", ({ skip }) => {
  const { files, whyMissing } = readGoModule(PORCUPINE, "test_data/jepsen");
  skip(whyMissing !== undefined, whyMissing);
  // Porcupine's own tests state the verdict for each history.
  const tests = readGoModule(PORCUPINE, ".").files.find(({ name }) => name === "porcupine_test.go");
  const published = [...(tests?.text ?? "").matchAll(/^\tcheckJepsen\(t, (\d+), (\w+)\)/gm)].map(
    ([, number = "", isLegal]) => [
      `etcd_${number.padStart(3, "0")}.log`,
      isLegal === "true" ? "legal" : "illegal",
    ],
  );
  const began = performance.now();

  const verdicts = published.map(([name]) => {
    const text = files.find((file) => file.name === name)?.text ?? "";
    return [name, checkLinearizable(registerModel, readRegisterLog(text)).kind];
  });

  expect(verdicts).toHaveLength(102);
  expect(verdicts).toEqual(published);
  expect(performance.now() - began).toBeLessThan(REGISTERS_WITHIN_MS);
});

test("gives the verdicts in the file names for histories of a text store", ({ skip }) => {
  const { files, whyMissing } = readGoModule(PORCUPINE, "test_data/kv");
  skip(whyMissing !== undefined, whyMissing);
  const ofFewClients = files.filter(({ name }) => /^c(01|10)-/.test(name));

  const verdicts = ofFewClients.map(({ name, text }) => {
    const { kind } = checkLinearizable(textStoreModel, readTextStoreLog(text));
    return [name, kind];
  });

  expect(verdicts).toHaveLength(4);
  expect(verdicts).toEqual(
    ofFewClients.map(({ name }) => [name, /-ok\b/.test(name) ? "legal" : "illegal"]),
  );
});
