import { expect, test } from "vitest";
import { AddressBook } from "./address-book.ts";
import type { AddressFacts } from "./address-policy.ts";

const ALIKE: AddressFacts = { isAvoided: () => false, reachabilityOf: () => "proven" };
const book = (...given: readonly string[]): AddressBook =>
  new AddressBook(given, { max: 4, start: 0 });

test("advance() cycles through the addresses", () => {
  const addresses = book("a:1", "b:1");

  const seen = [addresses.current];
  for (let round = 0; round < 3; round++) {
    addresses.advance(ALIKE);
    seen.push(addresses.current);
  }

  expect(seen).toEqual(["a:1", "b:1", "a:1", "b:1"]);
});

test("learn() adds reported addresses and keeps the given ones and the current one", () => {
  const addresses = book("a:1", "b:1");
  addresses.advance(ALIKE);

  addresses.learn(["c:1", "a:1", "no address", "d:99999"]);

  expect(addresses.all).toEqual(["a:1", "b:1", "c:1"]);
  expect(addresses.current).toBe("b:1");
});

test("if learn() removes the current address, advance() goes to the first; an empty list is ignored", () => {
  const addresses = book("a:1");
  addresses.learn(["b:1", "c:1"]);
  addresses.advance(ALIKE);
  expect(addresses.current).toBe("b:1");

  addresses.learn([]);
  expect(addresses.all).toEqual(["a:1", "b:1", "c:1"]);
  addresses.learn(["d:1"]);
  addresses.advance(ALIKE);

  expect(addresses.current).toBe("a:1");
});

test("the address book keeps at most `max` addresses", () => {
  const addresses = book("a:1");

  addresses.learn(["b:1", "c:1", "d:1", "e:1", "f:1"]);

  expect(addresses.size).toBe(4);
});

test("a proven address is preferred, but each address gets its turn in a round", () => {
  const addresses = book("a:1");
  addresses.learn(["b:1", "c:1"]);
  const facts = {
    ...ALIKE,
    reachabilityOf: (one: string) => (one === "a:1" ? "proven" : "unknown"),
  } as const;

  const seen = Array.from({ length: 4 }, () => {
    addresses.advance(facts);
    addresses.noteTried();
    return addresses.current;
  });

  expect(seen).toEqual(["a:1", "b:1", "c:1", "a:1"]);
});
