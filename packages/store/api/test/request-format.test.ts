import { expect, test } from "vitest";
import { z } from "zod";
import { ADMITTED } from "../src/admission/rate-limit.ts";
import {
  FORWARD_RENEWAL,
  FORWARD_TXN,
  READ_HISTORY,
  READ_PREV_KVS,
} from "../src/forwarding/forwarded-requests.ts";

test("the message with which replicas share a rate limit never changes", () => {
  expect([ADMITTED.name, ADMITTED.request.parse(7)]).toEqual(["admitted", 7]);
});

test("the names and fields of forwarded steps never change", async () => {
  const options = { io: "input", unrepresentable: "any" } as const;
  const lines = [FORWARD_RENEWAL, FORWARD_TXN, READ_HISTORY, READ_PREV_KVS].map(
    ({ name, request, response }) => {
      const shapes = [request, response].map((schema) => z.toJSONSchema(schema, options));
      return `${name} ${JSON.stringify(shapes, (key, value) => (key === "$schema" ? undefined : value))}\n`;
    },
  );

  await expect(lines.join("")).toMatchFileSnapshot("golden/requests-1.txt");
});
