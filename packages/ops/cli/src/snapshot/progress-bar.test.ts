import { PassThrough } from "node:stream";
import { stripVTControlCharacters } from "node:util";
import { expect, onTestFinished, test, vi } from "vitest";
import { transferProgress } from "./progress-bar.ts";

const MIB = 1024 * 1024;

/** Returns the output of a transfer that stalls after two seconds. */
function shown(isTTY: boolean): string {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const err = Object.assign(new PassThrough(), { isTTY });
  const bar = transferProgress({ err }, "saving");
  // The wait for the first byte does not count.
  vi.advanceTimersByTime(5_000);
  bar.update(0, 100 * MIB);
  vi.advanceTimersByTime(1_900);
  bar.update(20 * MIB, 100 * MIB);
  vi.advanceTimersByTime(2_100);
  bar.stop();
  return String(err.read(err.readableLength) ?? "");
}

test("a terminal shows bytes, rate and time remaining, also while the transfer stalls", () => {
  const text = shown(true);

  const frames = stripVTControlCharacters(text.replaceAll("\u001b", "\n$&")).match(/.*MiB\/s.*/g);
  expect([frames?.[1], frames?.at(-1)]).toMatchInlineSnapshot(`
    [
      "saving: 20.0 MiB of 100.0 MiB, 10.0 MiB/s, 8 s left",
      "saving: 20.0 MiB of 100.0 MiB, 5.0 MiB/s, 16 s left",
    ]
  `);
  expect(text.endsWith("\u001b[2K")).toBe(true);
});

test("a pipe gets no progress", () => {
  expect(shown(false)).toBe("");
});
