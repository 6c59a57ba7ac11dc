import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { connect } from "@holdfast/client";
import { eventually, freePorts, STARTS_WITHIN_MS, temporaryDirectory } from "@holdfast/testkit";
import { expect, test } from "vitest";
import { voterNames } from "../operations/operator.ts";
import { holdfast, RunningCommand } from "../support/run-command.ts";
import { sharedCluster } from "../support/shared-cluster.ts";

const WITHIN_MS = 20_000;
const cluster = sharedCluster();

test("join adds a node without changes on the others, and starts it again after a stop", async () => {
  await using directory = await temporaryDirectory();
  const [client, peer] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const [address = ""] = cluster().endpoints;
  const data = join(directory.path, "n4");
  const command = [
    "member",
    "join",
    address,
    "--name",
    "n4",
    "--client",
    `${client}`,
    "--peer",
    `${peer}`,
  ];
  const votes = async () => (await voterNames(cluster())).includes("n4");
  await using store = await connect(address);
  await store.put("before", "n4");

  await using first = new RunningCommand([...command, "--data", data, "--zone", "c"]);
  await eventually(votes, { within: STARTS_WITHIN_MS, what: "n4 votes" });
  const { stdout: status } = await holdfast(["--endpoints", address, "status"]);
  expect(status).toMatch(new RegExp(`^n4 +${client} +[0-9a-f]+ +c `, "m"));
  first.signal("SIGTERM");
  expect(await first.exited).toBe(0);
  // The node at this address is not needed any more.
  await using second = new RunningCommand([...command.with(2, "127.0.0.1:1"), "--data", data]);
  const read = async () => {
    await using joined = await connect(`${client}`);
    return (await joined.get("before"))?.text();
  };

  expect(await eventually(read, { within: STARTS_WITHIN_MS, what: "n4 serves reads" })).toBe("n4");
  second.signal("SIGTERM");
  await second.exited;
  await writeFile(
    `${data}.yaml`,
    (await readFile(`${data}.yaml`, "utf8")).replace(/^ +zone: c\n/m, ""),
  );
  await using _third = new RunningCommand([...command, "--data", data]);
  const hasNoZones = async () =>
    /^(?!.*ZONE).*HEALTHY/s.test((await holdfast(["--endpoints", address, "status"])).stdout);
  await eventually(hasNoZones, { within: WITHIN_MS, what: "the others forget the zone of n4" });
  const removed = await holdfast(["--endpoints", address, "member", "remove", "n4"]);
  expect(removed.code).toBe(0);
});

test("join rejects a name that another node has", async () => {
  await using directory = await temporaryDirectory();
  const [address = ""] = cluster().endpoints;
  const addresses = ["--client", "127.0.0.1:1", "--peer", "127.0.0.1:2"];
  const place = ["--data", join(directory.path, "n1")];

  const { code, stderr } = await holdfast([
    "member",
    "join",
    address,
    "--name",
    "n1",
    ...addresses,
    ...place,
  ]);

  expect(code).toBe(3);
  expect(stderr).toContain("MEMBER_NAME_TAKEN");
});
