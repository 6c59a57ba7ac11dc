import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { chart } from "./chart.ts";
import { publishedFiles } from "./publish.ts";

test("the README, the page on performance and its chart show the saved run", async () => {
  for (const [path, text] of await publishedFiles())
    expect(await readFile(path, "utf8"), path).toBe(text);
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
