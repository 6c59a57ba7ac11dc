import { Metadata, status } from "@grpc/grpc-js";
import { type CallStatus, UnaryCall } from "@holdfast/grpc-http2";
import type { Hop } from "@holdfast/replica-host";
import { z } from "zod";
import type { RoutedCall } from "./routed-call.ts";

/**
 * Describes the client of a forwarded call. A node reads it only on its peer port, so no client can
 * forge it.
 */
const ORIGIN_HEADER = "holdfast-origin";
/** The metadata that handlers read. The JSON gateway also accepts names that HTTP/2 reserves. */
const FORWARDED_NAME =
  /^(token|authorization|origin|hasleader|client-api-version|traceparent|tracestate|holdfast-.*)$/;
/**
 * The trailer of a call that the receiver has not started, because it does not serve the keyspace.
 */
export const NOT_HERE_TRAILER = "holdfast-not-here";
/**
 * Maximum size of the metadata of a forwarded call, in bytes. Larger headers would slow the shared
 * connection down.
 */
export const FORWARDED_METADATA_BYTES_MAX: number = 24 * 1024;
/** HTTP/2 counts 32 bytes for each pair of a name and a value. */
const TEXT_OVERHEAD_BYTES = 16;

export const NOT_HERE: CallStatus = {
  code: status.UNAVAILABLE,
  details: "holdfast: this node does not serve the keyspace",
  metadata: Metadata.fromHttp2Headers({ [NOT_HERE_TRAILER]: "true" }),
};

const ORIGIN: z.ZodType<Origin> = z.object({
  keyspace: z.string(),
  id: z.number(),
  peer: z.string(),
  certificateName: z.string().optional(),
  keyspacePort: z.string().optional(),
  takesParts: z.boolean(),
  minRevision: z.number().optional(),
  isInternal: z.boolean().optional(),
});

export interface Origin {
  readonly keyspace: string;
  readonly id: number;
  readonly peer: string;
  readonly certificateName?: string | undefined;
  readonly keyspacePort?: string | undefined;
  readonly takesParts: boolean;
  /** See {@link Hop.minRevision}. */
  readonly minRevision?: number | undefined;
  readonly isInternal?: boolean | undefined;
}

/**
 * Returns the names and values of the headers with which a node forwards a call; `undefined` if
 * they are too large.
 */
export function forwardedHeaders(
  call: RoutedCall,
  { name, id, minRevision }: Hop,
): string[] | undefined {
  const { peer, certificateName } = call.connection;
  const takesParts = call instanceof UnaryCall && call.takesStreamedResponse;
  const { keyspacePort, isInternal } = call;
  const origin: Origin = {
    ...{ keyspace: name, id, peer, certificateName, keyspacePort, takesParts },
    ...{ minRevision, isInternal },
  };
  const headers = [ORIGIN_HEADER, Buffer.from(JSON.stringify(origin)).toString("base64url")];
  for (const [key, value] of Object.entries(call.metadata.getMap())) {
    if (FORWARDED_NAME.test(key) && key !== ORIGIN_HEADER && typeof value === "string")
      headers.push(key, key === "tracestate" ? call.metadata.get(key).join(",") : value);
  }
  return headerBytes(headers) > FORWARDED_METADATA_BYTES_MAX ? undefined : headers;
}

export function headerBytes(headers: readonly string[]): number {
  return headers.reduce((sum, { length }) => sum + length + TEXT_OVERHEAD_BYTES, 0);
}

/** Returns `undefined` if the header is missing or malformed. */
export function originOf(metadata: Metadata): Origin | undefined {
  try {
    return ORIGIN.parse(
      JSON.parse(Buffer.from(String(metadata.get(ORIGIN_HEADER)[0]), "base64url").toString()),
    );
  } catch {
    return undefined;
  }
}
