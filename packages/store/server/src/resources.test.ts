import { expect, test } from "vitest";
import { Resources } from "./resources.ts";

test("the port and the lock are released even if the replica fails to stop", async () => {
  const closed: string[] = [];
  const resources = new Resources();
  for (const name of ["lock", "port"]) resources.add({ close: () => void closed.push(name) });
  resources.add({ close: () => Promise.reject(new Error("EIO")) });

  await expect(resources.close()).rejects.toThrow("EIO");

  expect(closed).toEqual(["port", "lock"]);
});
