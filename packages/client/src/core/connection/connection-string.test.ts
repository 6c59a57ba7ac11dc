import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parseConnectionString } from "./connection-string.ts";

const INVALID = expect.objectContaining({ code: "INVALID_ARGUMENT" });

test.for<[string | string[], object]>([
  ["127.0.0.1:2379", { addresses: ["127.0.0.1:2379"], usesTls: false, keyspace: undefined }],
  ["a:1, b:2,a:1", { addresses: ["a:1", "b:2"] }],
  ["http://a:1/", { addresses: ["a:1"], usesTls: false, keyspace: undefined }],
  ["http://a:1/,http://b:2/,c:3", { addresses: ["a:1", "b:2", "c:3"] }],
  ["[::1]:2379", { addresses: ["[::1]:2379"] }],
  ["HTTPS://a,[::1]", { addresses: ["a:443", "[::1]:443"], usesTls: true }],
  [["https://a:1", "https://b:2/shop"], { addresses: ["a:1", "b:2"], keyspace: "shop" }],
  ["https://ann@a:1", { user: "ann", password: undefined }],
  [
    "https://ann:p%25:@,/?x@a:1,b:2/shop/",
    { addresses: ["a:1", "b:2"], user: "ann", password: "p%:@,/?x", keyspace: "shop" },
  ],
])("%j is parsed", ([text, expected]) => {
  expect(parseConnectionString(text)).toMatchObject(expected);
});

test.for([
  "",
  "localhost",
  "a:0",
  "a:65536",
  "a b:1",
  "redis://a:1",
  "http://a:1,https://b:2",
  "http://a:1/x,http://b:2/y",
  "http://a:1/x/y",
  "http://a:1?tls=true",
  "http://:secret@a:1",
])("%j is rejected", (text) => {
  expect(() => parseConnectionString(text)).toThrow(INVALID);
});

test("any encoded password is read back", async () => {
  await fc.assert(
    fc.property(fc.string({ unit: "grapheme" }), (password) => {
      const text = `https://ann:${encodeURIComponent(password)}@a:1,b:2/shop`;
      expect(parseConnectionString(text)).toMatchObject({ password, keyspace: "shop" });
    }),
  );
});

test("no error contains the password, however the URL is mangled", async () => {
  const noise = fc.array(fc.constantFrom(..."@:/,%?#[] a1", "://", "http://"), {
    maxLength: 3,
  });
  const part = (usual: string) =>
    fc.oneof(
      fc.constant(usual),
      noise.map((all) => all.join("")),
    );
  const parts = [
    part("https://"),
    fc.constant("ann:"),
    part(""),
    fc.constant("hunter2"),
    part("@"),
    part("a:1"),
    part(""),
  ];
  await fc.assert(
    fc.property(fc.tuple(...parts), (all) => {
      try {
        parseConnectionString(all.join(""));
      } catch (error) {
        expect(error).toEqual(INVALID);
        expect(String(error)).not.toContain("hunter2");
      }
    }),
    { numRuns: 5000 },
  );
});
