import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { openEdge } from "./open-edge.ts";

test("Defragment succeeds without doing anything", async () => {
  const { maintenance } = await openEdge();

  expect(await maintenance("Defragment", {})).toEqual({ header: null });
});

test.each(["3.6", "3.6.0", "3.6.9"])("a downgrade to %s is valid", async (version) => {
  const { maintenance } = await openEdge();

  const valid = await maintenance("Downgrade", { action: "VALIDATE", version });

  expect(valid).toMatchObject({ version: "3.7", header: { revision: "1" } });
});

test.each([
  ["3.4", "invalid downgrade target version"],
  ["3.7", "invalid downgrade target version"],
  ["4.5", "invalid downgrade target version"],
  ["three", "wrong downgrade target version format"],
  ["", "wrong downgrade target version format"],
])("a downgrade to %j is rejected with etcd's text", async (version, text) => {
  const { maintenance } = await openEdge();

  for (const action of ["VALIDATE", "ENABLE"]) {
    await expect(maintenance("Downgrade", { action, version })).rejects.toMatchObject({
      code: status.INVALID_ARGUMENT,
      details: `etcdserver: ${text}`,
    });
  }
});

test("a downgrade cannot be started, and a cancellation succeeds", async () => {
  const { maintenance } = await openEdge();

  await expect(
    maintenance("Downgrade", { action: "ENABLE", version: "3.6" }),
  ).rejects.toMatchObject({ code: status.UNIMPLEMENTED });
  expect(await maintenance("Downgrade", { action: "CANCEL" })).toMatchObject({ version: "3.7" });
});
