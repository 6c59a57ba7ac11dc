import { silentLogger } from "@holdfast/base";
import { expect, test } from "vitest";
import { EventLog } from "./event-log.ts";
import { EventLogger } from "./event-logger.ts";

function ofShop() {
  const events = new EventLog("n1", silentLogger);
  const logger = new EventLogger(silentLogger, events, () => undefined).child({ keyspace: "shop" });
  return { events, logger };
}

test("the failure of a replica is one event, which does not look like that of a node", () => {
  const { events, logger } = ofShop();

  logger.error({ code: "replica-stopped", event: "failure" }, "replica stopped");
  logger.info({ event: "connection", peer: "n2" }, "peer has ended");
  logger.info({ event: "election", term: 2 }, "started an election");
  logger.info({ event: "leader", term: 2 }, "became the leader");

  expect(events.all()).toMatchObject([
    { kind: "keyspace", code: "replica-stopped", fields: { keyspace: "shop" } },
  ]);
});

test("many moves of keyspaces do not displace an error", () => {
  const { events, logger } = ofShop();

  logger.error({ code: "replica-failed", event: "data" }, "a replica has failed");
  for (let move = 0; move < 2_500; move++) logger.info({ event: "keyspace" }, "n4 replaces n1");

  expect(events.all()[0]?.code).toBe("replica-failed");
});

test("an event keeps the fields of its log line, with names in place of member IDs", () => {
  const events = new EventLog("n1", silentLogger);
  const logger = new EventLogger(silentLogger, events, (id) => `n${id}`).child({ node: "n1" });
  const fields = { term: 6, formerLeader: 2, why: "it has exited", roomBytes: Infinity, all: [] };

  logger.info({ code: "started-election", event: "election", ...fields }, "started an election");

  const [event] = events.all();
  expect(event?.code).toBe("started-election");
  expect(event?.fields).toEqual({ term: 6, formerLeader: "n2", why: "it has exited" });
  expect(event?.text).toMatchInlineSnapshot(
    `"started an election (term 6, former leader n2): it has exited"`,
  );
});
