import type { MemberId } from "@holdfast/base";
import { type Membership, NO_MEMBERSHIP, RESERVED_STORE } from "@holdfast/raft";
import { expect, test } from "vitest";
import { ManualTime } from "../../test/manual-time.ts";
import { testContext } from "../../test/test-context.ts";
import { PeerSet } from "./peer-set.ts";

const SELF = 1 as MemberId;
const LINGER_MS = 1000;

class Fixture {
  readonly time = new ManualTime();
  connected: readonly number[] = [];
  readonly peers = new PeerSet(
    testContext({ self: SELF, clock: this.time, electionTimeoutMs: LINGER_MS }),
    {
      setPeers: (peers) => {
        this.connected = peers.map(({ id }) => id);
      },
    },
    [],
  );
}

test("a removed member stays connected until its removal is committed, and for a moment longer", async () => {
  const fixture = new Fixture();
  fixture.peers.changed({ index: 0, membership: of(1, 2, 3) });

  fixture.peers.changed({ index: 5, membership: of(1, 2) });
  fixture.peers.appliedTo(4);
  await fixture.time.advance(10 * LINGER_MS);
  const uncommitted = fixture.connected;
  fixture.peers.appliedTo(5);
  await fixture.time.advance(LINGER_MS - 1);
  const committed = fixture.connected;
  await fixture.time.advance(1);

  expect(uncommitted).toEqual([2, 3]);
  expect(committed).toEqual([2, 3]);
  expect(fixture.connected).toEqual([2]);
});

test("a member whose addition was rolled back is disconnected", async () => {
  const fixture = new Fixture();
  fixture.peers.changed({ index: 0, membership: of(1, 2, 3) });
  fixture.peers.changed({ index: 5, membership: of(1, 2) });
  fixture.peers.appliedTo(5);
  await fixture.time.advance(LINGER_MS);

  fixture.peers.changed({ index: 9, membership: of(1, 2, 4) });
  fixture.peers.changed({ index: 5, membership: of(1, 2) });
  fixture.peers.appliedTo(6);
  await fixture.time.advance(LINGER_MS);

  expect(fixture.connected).toEqual([2]);
});

test("after a stop there is no timer for removed members", () => {
  const fixture = new Fixture();
  fixture.peers.changed({ index: 0, membership: of(1, 2, 3) });
  fixture.peers.changed({ index: 5, membership: of(1, 2) });

  fixture.peers.stop();
  fixture.peers.appliedTo(5);

  expect(fixture.time.timers).toBe(0);
});

test("a removed member that is added again stays connected", () => {
  const fixture = new Fixture();
  fixture.peers.changed({ index: 0, membership: of(1, 2, 3) });
  fixture.peers.changed({ index: 5, membership: of(1, 2) });

  fixture.peers.changed({ index: 0, membership: of(1, 2, 3) });

  expect(fixture.connected).toEqual([2, 3]);
});

test("a member that has not joined yet is not connected", () => {
  const fixture = new Fixture();
  const [self, other] = of(1, 2).profiles;
  const profiles = [self, { ...other, storeId: RESERVED_STORE }] as Membership["profiles"];

  fixture.peers.changed({ index: 0, membership: { ...NO_MEMBERSHIP, profiles } });

  expect(fixture.connected).toEqual([]);
});

function of(...ids: readonly number[]): Membership {
  const profiles = ids.map((id) => ({ id, name: `n${id}`, storeId: `store ${id}` }));
  return { ...NO_MEMBERSHIP, profiles } as unknown as Membership;
}
