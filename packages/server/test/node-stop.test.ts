import { expect, test } from "vitest";
import { Node } from "../src/node.ts";

type Opened = ConstructorParameters<typeof Node>[0];

test("a node releases port, log and lock even if its replica fails to stop", async () => {
  const closed: string[] = [];
  const closes = (what: string) => async () => void closed.push(what);
  const node = new Node({
    replica: {
      status: () => ({ electionTimeoutMs: 1_000 }),
      transferBeforeStop: async () => undefined,
      stop: () => Promise.reject(new Error("EIO")),
    },
    keyspaces: { transferBeforeStop: async () => undefined, stop: closes("keyspaces") },
    edge: { drain: closes("clients") },
    network: { stop: closes("peers") },
    disk: { close: closes("disk") },
    directory: { close: closes("lock") },
    certificates: { close: () => void closed.push("certificates") },
  } as unknown as Opened);

  await expect(node.stop()).rejects.toThrow("EIO");

  expect(closed).toEqual(["clients", "keyspaces", "peers", "disk", "lock", "certificates"]);
});
