import { z } from "zod";
import { parseAddress } from "./address.ts";

/** Who may use HTTP on the client port (docs/guides/security.md). In both lists, `*` allows all. */
export interface HttpConfig {
  /** Origins of web pages besides the console, in the form that browsers send. Default: none. */
  readonly allowedOrigins?: readonly string[] | undefined;
  /** Host names of the cluster besides those of its nodes, in lower case. Default: none. */
  readonly allowedHosts?: readonly string[] | undefined;
  /** Whether `/metrics` names queues. Default: only if clients need no user or certificate. */
  readonly queueNamesInMetrics?: boolean | undefined;
}

const ORIGIN_EXPECTED = 'an origin without a path, such as https://app.example:8443, or "*"';
const HOST_EXPECTED = 'a host name without a port, such as db.example, or "*"';

const origin = z
  .string({ error: ORIGIN_EXPECTED })
  .refine((text) => text === "*" || isOrigin(text), { error: ORIGIN_EXPECTED })
  .transform((text) => (text === "*" ? text : new URL(text).origin));

const host = z
  .string({ error: HOST_EXPECTED })
  .refine((text) => text === "*" || parseAddress(`${text}:1`) !== undefined, {
    error: HOST_EXPECTED,
  })
  .transform((text) => text.toLowerCase().replace(/\.$/, ""));

export const httpSchema: z.ZodType<HttpConfig> = z.strictObject({
  allowedOrigins: z.array(origin, { error: "a list of origins" }).optional(),
  allowedHosts: z.array(host, { error: "a list of host names" }).optional(),
  queueNamesInMetrics: z.boolean({ error: "true or false" }).optional(),
});

function isOrigin(text: string): boolean {
  return /^https?:\/\/[^/?#@*]+\/?$/i.test(text) && URL.canParse(text);
}
