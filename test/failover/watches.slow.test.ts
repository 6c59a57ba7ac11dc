import { test } from "vitest";
import { sharedCluster } from "../support/shared-cluster.ts";
import { show } from "../support/show.ts";
import { expectAllReceived } from "./watched-kills.ts";

const cluster = sharedCluster();

test("while the leader is killed twice, thirty watches receive each write once and in order", async () => {
  const seen = await expectAllReceived(cluster(), {
    prefix: "watched/",
    watches: 30,
    kills: 2,
    perSecond: 300,
    writesBetween: 150,
  });

  show("watches amid kills", seen);
});
