import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { chart } from "./chart.ts";
import { EQUAL_FACTOR, PAGE, publishedFiles, README } from "./documents.ts";

test("the README, the page on performance and its chart show the saved figures", async () => {
  for (const [path, text] of await publishedFiles())
    expect(await readFile(path, "utf8"), path).toBe(text);
});

test.for([
  { name: "the README", path: README },
  { name: "the page on performance", path: PAGE },
])("each ratio in $name is the quotient of its two cells", async ({ path }) => {
  const tables = (await readFile(path, "utf8")).match(/^\| case \| etcd.*(\n\|.*)+/gm) ?? [];
  const lines = tables.flatMap((table) => table.split("\n").slice(2));

  expect(lines).not.toEqual([]);
  for (const line of lines) {
    const [, , etcd = "", holdfast = "", better] = line.split("|").map((cell) => cell.trim());
    const figureOf = (cell: string) => Number.parseFloat(cell.replaceAll(",", ""));
    const [theirs, ours] = [figureOf(etcd), figureOf(holdfast)];
    const quotient = Math.max(theirs, ours) / Math.min(theirs, ours);
    const isLessBetter = /^\S+ [a-z]/i.test(etcd);
    const winner = ours < theirs === isLessBetter ? "Holdfast" : "etcd";
    const factor = quotient.toFixed(quotient < 10 ? 1 : 0);
    expect(better, line).toBe(quotient < EQUAL_FACTOR ? "about equal" : `${winner}, ${factor}×`);
  }
});

test("the same factor gives each store a bar of the same length, on its side of the axis", () => {
  const image = chart([
    { label: "slower", advantage: 1 / 4 },
    { label: "faster", advantage: 4 },
  ]);
  const barOf = (store: string) => {
    const [, x, width] = image.match(`"${store}" x="(\\d+)" y="\\d+" width="(\\d+)"`) ?? [];
    return { x: Number(x), width: Number(width) };
  };
  const { x, width } = barOf("etcd");

  expect(width).toBeGreaterThan(0);
  expect(barOf("holdfast")).toEqual({ x: x + width, width });
  expect(image.match(/>4\.0×</g)).toHaveLength(2);
});
