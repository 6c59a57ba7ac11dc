import { Readable } from "node:stream";
import { StringDecoder } from "node:string_decoder";
import type { sendUnaryData, UntypedHandleCall } from "@grpc/grpc-js";
import {
  ConnectionBudget,
  type Delivery,
  describeConnection,
  fullStatus,
  type SharedLimits,
  UnaryCall,
} from "@holdfast/grpc-http2";
import { statusOfError, unexpectedStatus, type WireStatus } from "@holdfast/protocol";
import type { FastifyReply, FastifyRequest } from "fastify";
import { decodeInSteps } from "../requests/decode-in-steps.ts";
import {
  failureBody,
  hasClientDisconnected,
  httpStatusOf,
  statusOfUnread,
} from "./gateway-calls.ts";
import { type MethodCodec, metadataOf, type ResponseText } from "./gateway-codec.ts";
import { JsonSequence, SCANNED_BYTES_MAX } from "./json-sequence.ts";

/**
 * A gRPC handler that is called with a UnaryCall. This has all members of grpc-js's own call that
 * our handlers use.
 */
type Handler = (call: UnaryCall, callback: sendUnaryData<object>) => void;

interface Exchange {
  readonly request: FastifyRequest;
  readonly reply: FastifyReply;
  readonly shared: SharedLimits;
}

/** Runs the gRPC handler of a unary method for a JSON request. */
export async function serveUnary(
  handler: UntypedHandleCall,
  codec: MethodCodec,
  { request, reply, shared }: Exchange,
): Promise<FastifyReply> {
  const held = ConnectionBudget.of(request.socket).open();
  held.resize((request.body as Buffer | undefined)?.length ?? 0);
  reply.raw.once("close", held.release);
  let call: UnaryCall;
  try {
    const decoded = await codec.request(await oneObject(request.body as Buffer | undefined));
    request.body = undefined;
    // The client may have left while its request was parsed. No later event would report that.
    if (hasClientDisconnected(reply)) return reply.hijack();
    const metadata = metadataOf(request.headers);
    const connection = describeConnection(request.socket);
    call = new UnaryCall(decoded, { metadata, connection });
  } catch (error) {
    return reject(reply, statusOfUnread(error));
  }
  const abort = (): void => void request.socket.destroy();
  const unread = call.connection.budget.open(shared.responses.open(abort));
  const ended = new Promise<void>((resolve) => {
    reply.raw.once("close", () => {
      unread.release();
      resolve();
      if (!reply.raw.writableFinished) call.cancel();
    });
  });
  try {
    const response = await answerOf(handler as unknown as Handler, call, { ended, abort });
    return await send(reply, codec.response(response, unread.resize));
  } catch (error) {
    if (error instanceof CallFailure) return reject(reply, error.status);
    return reject(reply, statusOfError(error) ?? unexpectedStatus(error));
  }
}

export const JSON_TYPE = "application/json";

export function reject(
  reply: FastifyReply,
  rejected: WireStatus,
  httpStatus: number = httpStatusOf(rejected.code),
): FastifyReply {
  return reply
    .code(httpStatus)
    .type(JSON_TYPE)
    .send(JSON.stringify(failureBody(rejected)));
}

/**
 * Encodes the response while sending it, so that the node does not hold all of its JSON in memory
 * for a slow client. Sends bytes, because fastify would add a charset to the content type of a
 * string, and etcd has none.
 */
async function send(reply: FastifyReply, pieces: ResponseText): Promise<FastifyReply> {
  if (typeof pieces === "string")
    return reply.header("content-type", JSON_TYPE).send(Buffer.from(pieces));
  const first = await pieces.next();
  const second = await pieces.next();
  reply.header("content-type", JSON_TYPE);
  if (second.done === true) return reply.send(Buffer.from(first.value ?? ""));
  return reply.send(Readable.from(bytesOf([first.value ?? "", second.value], pieces)));
}

async function* bytesOf(
  begun: readonly string[],
  pieces: AsyncIterable<string>,
): AsyncGenerator<Buffer, void> {
  for (const piece of begun) yield Buffer.from(piece);
  for await (const piece of pieces) yield Buffer.from(piece);
}

/**
 * Reads a body with one object, see {@link JsonSequence.push}. An empty body is an empty request.
 */
export async function oneObject(body: Buffer = Buffer.alloc(0)): Promise<string> {
  return decodeInSteps(scanSteps(body), body.length);
}

function* scanSteps(body: Buffer): Generator<void, string> {
  const sequence = new JsonSequence(Number.POSITIVE_INFINITY);
  const decoder = new StringDecoder("utf8");
  let request: string | undefined;
  for (let at = 0; at < body.length; at += SCANNED_BYTES_MAX) {
    if (at > 0) yield;
    for (const one of sequence.push(decoder.write(body.subarray(at, at + SCANNED_BYTES_MAX)))) {
      if (request !== undefined) throw new Error("the body contains more than one request");
      request = one;
    }
  }
  sequence.end();
  return request ?? "{}";
}

class CallFailure extends Error {
  readonly status: WireStatus;

  constructor(failed: WireStatus) {
    super(failed.details);
    this.status = failed;
  }
}

function answerOf(handler: Handler, call: UnaryCall, delivery: Delivery): Promise<object> {
  return new Promise((resolve, reject) => {
    handler(call, (failure, response) => {
      if (failure) return reject(new CallFailure(fullStatus(failure)));
      call.delivery = delivery;
      resolve(response ?? {});
    });
  });
}
