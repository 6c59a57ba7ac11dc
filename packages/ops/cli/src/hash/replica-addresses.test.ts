import { expect, test } from "vitest";
import { replicaAddresses } from "./replica-addresses.ts";

const REPLICAS = ["n1", "n2"].map((node) => ({ node, role: "follower" }));
const UNKNOWN = { kind: "down", reason: expect.any(String) };

test("the name of a node never serves as its address", () => {
  const members = [
    { name: "n1", clientAddress: "10.0.0.1:2379" },
    { name: "n2", clientAddress: "" },
  ];

  expect(replicaAddresses(REPLICAS, undefined, () => true)).toMatchObject([UNKNOWN, UNKNOWN]);
  expect(replicaAddresses(REPLICAS, members, () => true)).toMatchInlineSnapshot(`
  [
    "10.0.0.1:2379",
    {
      "endpoint": "n2",
      "kind": "down",
      "reason": "no node reported the address of this member; try again",
    },
  ]
`);
});
