import { test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";
import { show } from "../support/show.ts";
import { expectAllReceived } from "./watched-kills.ts";

const cluster = sharedCluster();

test("while the leader is killed 20 times, 100 watches receive each of 1,000 writes per second once and in order", async () => {
  const seen = await expectAllReceived(cluster(), {
    prefix: "watched/",
    watches: 100,
    kills: 20,
    perSecond: 1000,
    writesBetween: 1000,
  });

  show("watches amid kills", seen);
});
