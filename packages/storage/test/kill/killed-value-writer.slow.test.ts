import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { below, SeededRandom } from "@holdfast/base";
import { expect, onTestFinished, test } from "vitest";

const WRITER = fileURLToPath(new URL("value-writer.mjs", import.meta.url));
/** The live values have about 1 MB, and each file has 128 KiB. */
const FILES_MAX = 40;

async function killWriters(kills: number): Promise<void> {
  const random = new SeededRandom(kills);
  const directory = await mkdtemp(join(tmpdir(), "holdfast-killed-"));
  onTestFinished(() => rm(directory, { recursive: true, force: true }));
  let durable = 0;
  for (let left = kills; left > 0; left--) {
    const writer = spawn(process.execPath, [WRITER, directory]);
    const complaints: string[] = [];
    writer.stderr.on("data", (text) => complaints.push(String(text)));
    let linesLeft = 1 + below(random, 30);
    createInterface({ input: writer.stdout }).on("line", (line) => {
      const batch = Number(line.split(" ")[1]);
      if (batch < durable) complaints.push(`${line} after batch ${durable}`);
      durable = batch;
      // The delay only chooses the step at which the writer ends.
      if (--linesLeft === 0) setTimeout(() => writer.kill("SIGKILL"), below(random, 10));
    });

    expect([...(await once(writer, "close")), complaints.join("")]).toEqual([null, "SIGKILL", ""]);
  }

  const names = (await readdir(join(directory, "state.1"))).filter((name) => /values$/.test(name));
  expect(durable).toBeGreaterThan(5 * kills);
  // Only collections keep the files this few.
  expect(names.length).toBeLessThan(FILES_MAX);
}

test("10 kills during writes and collections lose nothing", () => killWriters(10));

test("200 kills lose nothing", { tags: "release", timeout: 900_000 }, () => killWriters(200));
