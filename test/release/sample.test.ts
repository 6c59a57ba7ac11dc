import { expect, test } from "vitest";
import { type Candidate, chooseSample } from "./sample.ts";

const PAGES = { name: "console", watches: /^packages\/ops\/console\//, setupSeconds: 30 };
const FAULTS = { name: "faults", watches: /^packages\/storage\// };
const CANDIDATES: readonly Candidate[] = [
  { file: "page-1", part: PAGES, seconds: 20 },
  { file: "page-2", part: PAGES, seconds: 20 },
  { file: "disk-1", part: FAULTS, seconds: 35 },
  { file: "disk-2", part: FAULTS, seconds: 35 },
  { file: "long", part: FAULTS, seconds: 71 },
];

const sample = (changedPaths: readonly string[], seed = "") =>
  chooseSample(CANDIDATES, { changedPaths, seed, secondsMax: 70 })
    .map(({ file }) => file)
    .sort();

test("a change chooses the files that watch it, and their tools count once", () => {
  expect(sample(["packages/ops/console/src/main.tsx"])).toEqual(["page-1", "page-2"]);
  expect(sample(["packages/storage/src/index.ts"])).toEqual(["disk-1", "disk-2"]);
});

test("a changed test comes first, unless it is too long", () => {
  expect(sample(["packages/storage/src/index.ts", "page-1", "long"])).toEqual(["page-1", "page-2"]);
});

test("without changes, each file that fits has its turn", () => {
  const days = Array.from({ length: 20 }, (_, day) => sample([], `day ${day}`));

  expect(new Set(days.flat())).toEqual(new Set(["page-1", "page-2", "disk-1", "disk-2"]));
});
