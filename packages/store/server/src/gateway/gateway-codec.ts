import { Metadata, type MethodDefinition } from "@grpc/grpc-js";
import { excerpt, isMetadata } from "@holdfast/grpc-http2";
import { CLIENT_DEFINITION } from "@holdfast/protocol";
import type { JsonMethod } from "@holdfast/protocol/json";
import { quotesInput } from "../decoder-texts.ts";
import { encodeTooManyParts, MESSAGES_MAX } from "../grpc/bounded-requests.ts";
import { decodeInSteps } from "../requests/decode-in-steps.ts";
import { SLICES } from "../requests/shared-slices.ts";
import { KEYSPACE_HEADER } from "../routing/routed-call.ts";
import { SHORT_JSON_LENGTH_MAX } from "./json-sequence.ts";

/**
 * Converts the requests and responses of one method between JSON and the messages of its handler.
 */
export interface MethodCodec {
  /**
   * Decodes a text that a `JsonSequence` has yielded. Returns a promise if that takes several
   * steps.
   *
   * @throws Error with the reason if the request is malformed, or OverloadedError
   */
  request(text: string): object | Promise<object>;
  /**
   * Returns the JSON text of a response; of a large one in pieces, between which other calls run.
   * `onEncoded` gets its size in memory, in bytes.
   */
  response(message: object, onEncoded?: (bytes: number) => void): ResponseText;
}

export type ResponseText = string | AsyncGenerator<string, void>;

export type GatewayCodec = (method: MethodDefinition<object, object>) => MethodCodec;

/**
 * Loads the codec of all methods. It converts JSON to gRPC's bytes first, so that a handler gets
 * the same message from both protocols.
 */
export async function gatewayCodec(): Promise<GatewayCodec> {
  const { jsonMethods, parseJson, registryOf } = await import("@holdfast/protocol/json");
  const methods = jsonMethods(registryOf(CLIENT_DEFINITION));
  return (method) => {
    const json = methods.get(method.path) as JsonMethod;
    return {
      request: (text) =>
        decodeInSteps(requestSteps(text, { json, method, parseJson }), text.length),
      response: (message, onEncoded) => {
        const encoded = method.responseSerialize(message) as Buffer | Buffer[];
        const bytes = Array.isArray(encoded) ? Buffer.concat(encoded) : encoded;
        onEncoded?.(bytes.length);
        const pieces = json.response.piecesOf(bytes);
        return bytes.length > SMALL_RESPONSE_BYTES ? paced(pieces) : [...pieces].join("");
      },
    };
  };
}

type Json = Parameters<JsonMethod["request"]["encode"]>[0];

interface RequestFormat {
  readonly json: JsonMethod;
  readonly method: MethodDefinition<object, object>;
  parseJson(text: string): Json;
}

/**
 * Not a closure, because each generator function has its own prototype, which is slow to create.
 */
function* requestSteps(
  text: string,
  { json, method, parseJson }: RequestFormat,
): Generator<void, object> {
  // Parsing a long text is a step of its own.
  const isLong = text.length > SHORT_JSON_LENGTH_MAX;
  if (isLong) yield;
  const parsed = parseWithoutQuoting(text, parseJson);
  if (isLong) yield;
  const bytes = yield* json.request.encode(parsed, MESSAGES_MAX);
  return method.requestDeserialize(bytes ?? encodeTooManyParts(method));
}

function parseWithoutQuoting(text: string, parse: RequestFormat["parseJson"]): Json {
  try {
    return parse(text);
  } catch (error) {
    if (!quotesInput(error)) throw error;
    throw new SyntaxError("the request is not valid JSON: unexpected token");
  }
}

/**
 * A response up to this size never waits for a slice, in bytes. Its JSON takes about a millisecond.
 */
const SMALL_RESPONSE_BYTES = 16 * 1024;

/**
 * Waits before the first piece too, because the handler of a large response has used this iteration
 * already.
 */
async function* paced(pieces: Iterable<string>): AsyncGenerator<string, void> {
  await SLICES.pause();
  for (const piece of pieces) {
    yield piece;
    await SLICES.pause();
  }
}

export async function wholeText(pieces: ResponseText): Promise<string> {
  if (typeof pieces === "string") return pieces;
  let text = "";
  for await (const piece of pieces) text += piece;
  return text;
}

const METADATA_PREFIX = "grpc-metadata-";

/** A header cannot become gRPC metadata. The message omits the value, which may be a token. */
export class InvalidHeaderError extends Error {
  /** Fastify reads this field. */
  readonly statusCode = 400;

  constructor(key: string) {
    super(`header ${excerpt(key)} contains illegal characters or binary data: use printable ASCII`);
  }
}

/**
 * Returns the gRPC metadata of an HTTP request. As in etcd's gateway: `Authorization` and all
 * `Grpc-Metadata-…` headers. Also the choice of a keyspace.
 *
 * @throws InvalidHeaderError
 */
export function metadataOf(headers: Readonly<Record<string, unknown>>): Metadata {
  const metadata = new Metadata();
  const set = (key: string, value: string): void => {
    if (!isMetadata(key, value) || key.endsWith("-bin")) throw new InvalidHeaderError(key);
    metadata.set(key, value);
  };
  for (const name in headers) {
    const value = headers[name];
    const keepsName = name === "authorization" || name === KEYSPACE_HEADER;
    const key = keepsName ? name : name.slice(METADATA_PREFIX.length);
    const isWanted = keepsName || name.startsWith(METADATA_PREFIX);
    if (isWanted && key !== "" && typeof value === "string") set(key, value);
  }
  if (headers["origin"] !== undefined) set("origin", String(headers["origin"]));
  // Browsers cannot set other headers of a WebSocket.
  const bearer = /^Bearer,\s*(\S+)$/.exec(String(headers["sec-websocket-protocol"] ?? ""))?.[1];
  if (bearer !== undefined) set("authorization", `Bearer ${bearer}`);
  set("grpcgateway-accept", String(headers["accept"] ?? "*/*"));
  return metadata;
}
