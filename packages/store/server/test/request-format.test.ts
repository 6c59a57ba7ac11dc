import { Metadata } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { z } from "zod";
import { EVENTS, SUBSCRIBE } from "../src/events/event-exchange.ts";
import { EVENT } from "../src/events/event-log.ts";
import { NOT_HERE, type Origin, originOf } from "../src/routing/forwarded-headers.ts";
import { TOKEN_KEY } from "../src/routing/token-key.ts";

test("the names and fields of the notifications between nodes never change", async () => {
  // Version 0.5.0 has added two optional fields.
  const uncoded = (EVENT as unknown as z.ZodObject).omit({ code: true, fields: true });
  const lines = [{ ...EVENTS, request: z.array(uncoded) }, SUBSCRIBE, EVENTS, TOKEN_KEY].flatMap(
    (declared) =>
      Object.entries(declared).flatMap(([part, schema]) => {
        if (!(schema instanceof z.ZodType)) return [];
        const { $schema: _, ...shape } = z.toJSONSchema(schema, {
          io: "input",
          unrepresentable: "any",
        });
        return `${declared.name} ${part} ${JSON.stringify(shape)}\n`;
      }),
  );

  await expect(lines.join("")).toMatchFileSnapshot("golden/requests-1.txt");
});

test("the header and the trailer of a forwarded call never change", () => {
  const origin: Origin = {
    keyspace: "shop",
    id: 5,
    peer: "h:1",
    certificateName: "ann",
    keyspacePort: "shop",
    takesParts: true,
  };
  const header =
    "eyJrZXlzcGFjZSI6InNob3AiLCJpZCI6NSwicGVlciI6Img6MSIsImNlcnRpZmljYXRlTmFtZSI6ImFubiIsImtleXNwYWNlUG9ydCI6InNob3AiLCJ0YWtlc1BhcnRzIjp0cnVlfQ";

  expect(originOf(Metadata.fromHttp2Headers({ "holdfast-origin": header }))).toEqual(origin);
  const later: Required<Origin> = {
    ...origin,
    certificateName: "ann",
    keyspacePort: "shop",
    minRevision: 9,
    isInternal: true,
  };
  const laterHeader = Buffer.from(JSON.stringify(later)).toString("base64url");
  expect(originOf(Metadata.fromHttp2Headers({ "holdfast-origin": laterHeader }))).toEqual(later);
  expect(NOT_HERE.metadata?.getMap()).toEqual({ "holdfast-not-here": "true" });
});
