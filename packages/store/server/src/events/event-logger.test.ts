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

  logger.error({ event: "failure" }, "replica stopped");
  logger.info({ event: "connection", peer: "n2" }, "peer has ended");
  logger.info({ event: "election", term: 2 }, "started an election");
  logger.info({ event: "leader", term: 2 }, "became the leader");

  expect(events.all()).toMatchObject([
    { kind: "keyspace", text: "keyspace shop: replica stopped" },
  ]);
});

test("many moves of keyspaces do not displace an error", () => {
  const { events, logger } = ofShop();

  logger.error({ event: "data" }, "a replica has failed");
  for (let move = 0; move < 2_500; move++) logger.info({ event: "keyspace" }, "n4 replaces n1");

  expect(events.all()[0]?.text).toBe("keyspace shop: a replica has failed");
});
