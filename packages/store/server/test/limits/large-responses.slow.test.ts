import { reportFigure } from "@holdfast/testkit";
import { expect, onTestFinished, test, vi } from "vitest";
import { longestIterationMs } from "../http/raw-web-socket.ts";
import { bytes, openEdge } from "../open-edge.ts";

const VALUE = Buffer.alloc(1_400_000, "x");
const VALUES = 12;

/**
 * Large enough for a busy machine. Encoding base64 character by character took 300 ms for a value
 * of 1.4 MB.
 */
const ITERATION_MS_MAX = 100;

test("a JSON response with large values is complete", async () => {
  const { kv, url } = await openEdge();
  for (let at = 0; at < VALUES; at++) await kv("Put", { key: bytes(`G${at}`), value: VALUE });
  // The first request loads the codec.
  await fetch(`${url}/v3/kv/range`, { method: "POST", body: '{"key":"YQ=="}' });

  const chunks: Uint8Array[] = [];
  const longest = await longestIterationMs(async () => {
    const body = '{"key":"Rw==","range_end":"SA=="}';
    const response = await fetch(`${url}/v3/kv/range`, { method: "POST", body });
    // The client runs in this process too. It joins the text later, because that takes long in one
    // iteration.
    for await (const chunk of response.body ?? []) chunks.push(chunk);
  });

  reportFigure("longest iteration for a large JSON response, ms", longest, {
    below: ITERATION_MS_MAX,
  });
  const { kvs, count } = JSON.parse(Buffer.concat(chunks).toString());
  expect(count).toBe(String(VALUES));
  for (const { value } of kvs) expect(Buffer.from(value, "base64").equals(VALUE)).toBe(true);
});

test("a Buffer decodes the largest JSON value", async () => {
  const { kv, url } = await openEdge();
  const value = VALUE.toString("base64");
  const from = vi.spyOn(Buffer, "from");
  onTestFinished(() => from.mockRestore());

  await fetch(`${url}/v3/kv/put`, { method: "POST", body: JSON.stringify({ key: "YQ==", value }) });

  expect(from.mock.calls.some(([text]) => text === value)).toBe(true);
  expect(VALUE.equals((await kv("Range", { key: bytes("a") })).kvs[0].value)).toBe(true);
});
