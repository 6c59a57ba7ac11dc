import { SeededRandom } from "@holdfast/base";
import { expect, test } from "vitest";
import { N1, N2 } from "../../../test/client-fixture.ts";
import { ManualTime } from "../../../test/manual-time.ts";
import { AddressBook } from "./address-book.ts";
import { HEDGE_MS } from "./address-policy.ts";
import { AddressRecords } from "./address-records.ts";
import { StreamSwitcher } from "./stream-switcher.ts";

/** Only N1 is proven. */
function setUp() {
  const time = new ManualTime();
  const book = new AddressBook([N1], { max: 2, start: 0 });
  const records = new AddressRecords(time.clock, new SeededRandom(1), book);
  const events: string[] = [];
  const switcher = new StreamSwitcher(time.clock, records, {
    connect: (address) => {
      events.push(`connect ${address}`);
      return { address, close: () => void events.push(`close ${address}`) };
    },
    switchTo: ({ address }) => void events.push(`switch to ${address}`),
  });
  return { time, records, events, switcher };
}

test("a hedge switches as soon as a proven address accepts, and marks the other one as silent", async () => {
  const { time, records, events, switcher } = setUp();

  switcher.hedge(N2);
  await time.pass(HEDGE_MS);
  switcher.accepted();

  expect(events).toEqual([`connect ${N1}`, `switch to ${N1}`]);
  expect(records.reachability(N2)).toBe("silent");
  expect(switcher.state).toBe("idle");
});

test("an address that is proven during the delay is not hedged", async () => {
  const { time, records, events, switcher } = setUp();

  switcher.hedge(N2);
  records.worked(N2);
  await time.pass(HEDGE_MS);

  expect(events).toEqual([]);
  expect(switcher.state).toBe("idle");
});

test("an accepted handover waits, at most for its limit", async () => {
  const { time, events, switcher } = setUp();

  switcher.handOverAfter(100, () => N2);
  await time.pass(100);
  expect(switcher.state).toBe("opening");
  switcher.accepted(1000);
  await time.pass(999);
  expect(switcher.state).toBe("handing-over");
  await time.pass(1);

  expect(events).toEqual([`connect ${N2}`, `switch to ${N2}`]);
});

test("a new move closes the previous candidate, and is not completed by its timer", async () => {
  const { time, events, switcher } = setUp();
  switcher.open(N2, "handover");
  switcher.accepted(1000);

  switcher.open(N1, "handover");
  switcher.accepted();
  await time.pass(2000);

  expect(events).toEqual([`connect ${N2}`, `close ${N2}`, `connect ${N1}`]);
});
